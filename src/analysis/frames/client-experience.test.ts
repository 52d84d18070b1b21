// A heading is a promise to a client, so these tests write to the model and see whether it is kept.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { experienceOf } from '#sim/core/client-experience';
import type { Command } from '#sim/core/command';
import { healthOf } from '#sim/core/partition-health';
import { splitPartitionName } from '#sim/core/partition-name';
import { defined } from '#sim/core/testing/defined';
import type { ClusterView } from '#sim/core/view';
import { situationsOf } from '#sim/engine/partitions/totals';
import type { TrackHandle } from '#sim/engine/track-handle';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import { anyTopicsWalk, walk } from '#sim/models/kafka/testing/walk';
import { openTrack } from '#sim/models/load';
import { caseCount } from '#testing/random-cases';

/** A fetcher's backoff and a waiting fetch fit into this. A session or a lag limit does not. */
const PROMPT_MS = 3_000;

type Judge = (view: ClusterView, views: readonly ClusterView[]) => string;

function statesAt(
  track: TrackHandle,
  judge: Judge,
  frame = track.frameCount - 1,
): readonly string[] {
  const views = situationsOf(track, track.frame(frame), 'after').map(({ view }) => view);
  return views.map((view) => judge(view, views));
}

/** The partitions that `judge` calls writable at the end of a run, and that do not acknowledge a write promptly. */
function brokenPromises(track: TrackHandle, judge: Judge): string[] {
  const states = statesAt(track, judge);
  return track.partitionNames.filter((name, index) => {
    if (states[index] !== 'healthy' && states[index] !== 'underReplicated') return false;
    const trial = track.scratchFrom(track.commands.length);
    trial.perform({
      type: 'produce',
      acks: 'all',
      values: ['probe'],
      ...defined(splitPartitionName(name)),
    });
    const request = trial.commands.length;
    trial.perform({ type: 'advanceClock', ms: PROMPT_MS });
    // A heading is about now, and a change that is under way may overtake it.
    const frames = trial.frames({ from: track.frameCount, to: trial.frameCount });
    return (
      !frames.some(
        ({ event }) => event.type === 'ProduceAcknowledged' && event.request === request,
      ) && frames.every((frame) => statesAt(trial, judge, frame.index)[index] === states[index])
    );
  });
}

async function after(...commands: Command[]): Promise<TrackHandle> {
  const topics = [
    {
      name: 'orders',
      minInsyncReplicas: 2,
      replicas: [
        [1, 2],
        [2, 3],
        [3, 1],
      ],
    },
  ];
  const track = await openTrack(
    'kafka',
    kafkaCluster({ brokers: [1, 2, 3], kafka: { topics, startAtRest: true } }),
  );
  for (const command of commands) track.perform(command);
  return track;
}

test.each<[Command[], string]>([
  [[], 'healthy healthy healthy'],
  [[{ type: 'crash', node: 2 }], 'writesWait leaderDown healthy'],
  [[{ type: 'pause', node: 2 }], 'writesWait writesWait healthy'],
  [
    [
      { type: 'crash', node: 2 },
      { type: 'advanceClock', ms: 12_000 },
    ],
    'rejectsWrites rejectsWrites healthy',
  ],
  [[{ type: 'setLink', from: 'client', to: 2, state: 'cut' }], 'healthy leaderUnreachable healthy'],
  [[{ type: 'setLink', from: 1, to: 2, state: 'held' }], 'writesWait healthy healthy'],
  [[{ type: 'fillLogDir', broker: 2 }], 'writesWait rejectsWrites healthy'],
])('after %j, clients meet: %s', async (commands, expected) => {
  const track = await after(...commands);
  expect(statesAt(track, experienceOf).join(' ')).toBe(expected);
});

test('writes wait after a fetch was lost, although the link is open again', async () => {
  const track = await after(
    { type: 'setLink', from: 1, to: 2, state: 'cut' },
    { type: 'advanceClock', ms: 1_000 },
    { type: 'setLink', from: 1, to: 2, state: 'open' },
  );
  expect(statesAt(track, experienceOf)[0]).toBe('writesWait');
  expect(brokenPromises(track, () => 'healthy')).toEqual(['orders-0']);
});

test('writes wait for a dead replica outside the ISR until the leader knows that it is fenced', async () => {
  const track = await after({ type: 'crash', node: 2 }, { type: 'advanceClock', ms: 12_000 });
  const { view } = track.inPartition(0).end;
  const leader = defined(view.brokers[0]);
  const withFenced = (fenced: readonly number[]) => {
    const applied = { ...defined(leader.internals?.applied), fenced };
    const internals = { ...defined(leader.internals), minInsyncReplicas: 1, applied };
    return experienceOf({ ...view, brokers: view.brokers.with(0, { ...leader, internals }) }, [
      view,
    ]);
  };
  expect([withFenced([]), withFenced([2])]).toEqual(['writesWait', 'underReplicated']);
});

test('in generated runs, a partition that is called writable acknowledges a write', async () => {
  await fc.assert(
    fc.property(anyTopicsWalk(6), async ({ config, wishes }) => {
      const { commands } = walk(config, wishes);
      const track = await openTrack('kafka', config);
      for (const command of commands) track.perform(command);
      expect(brokenPromises(track, experienceOf), JSON.stringify(commands)).toEqual([]);
    }),
    { numRuns: caseCount(4), endOnFailure: true },
  );
});

test('the controller’s belief fails the same check', async () => {
  expect(brokenPromises(await after({ type: 'crash', node: 2 }), healthOf)).toEqual([
    'orders-0',
    'orders-1',
  ]);
});
