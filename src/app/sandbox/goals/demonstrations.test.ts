// Show me meets its goal from random states, with commands that the stage's controls give.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { CONTROL_KINDS } from '#sim/core/control';
import { SANDBOX_GOALS, type SandboxGoal } from '#sim/core/sandbox-goal';
import { defined } from '#sim/core/testing/defined';
import { metGoalsOf } from '#sim/engine/story/goals';
import type { TrackHandle } from '#sim/engine/track-handle';
import { openTrack } from '#sim/models/load';
import { caseCount, SEED } from '#testing/random-cases';
import { demonstrationOf } from '#worker/runs/demonstrations';
import { controlLinesOf } from '../controls/control-lines';
import { controlOf } from '../controls/control-of';
import { newClusterSandbox, newSandbox } from '../new-sandbox';
import { sandboxWith, wait } from '../testing/sandbox-with';

/** Whether the stage has a usable control for a command at the end of a run. Any wire that is drawn has one. */
function hasControl(track: TrackHandle, command: Command): boolean {
  const control = controlOf(command);
  const { view } = track.end;
  if (command.type === 'advanceClock' && view.capabilities.network) return true;
  if (control === null) return false;
  if (control.thing === null) return true;
  const nextRequest = { acks: 'all', epochsBehind: 0 };
  const state = { run: track, frame: { view }, produced: 0, kinds: CONTROL_KINDS, nextRequest };
  return controlLinesOf(control.thing, state).some(
    ({ id, parts }) =>
      id === control.id ||
      parts.some((part) => typeof part !== 'string' && part.id === control.id && part.effect),
  );
}

/** What is wrong with the demonstration of a goal that the run has not met. */
function problemsOf(start: TrackHandle, goal: SandboxGoal): readonly string[] {
  const track = start.upTo(start.commands.length);
  if (goal in metGoalsOf(track.story)) return [];
  const demonstration = demonstrationOf(track, track.commands.length, goal);
  if (demonstration === null) return [`${goal}: none`];
  const problems = [...demonstration.repairs, ...demonstration.moves].flatMap((command) => {
    const isOnStage = hasControl(track.inPartition(0), command);
    track.perform(command);
    return isOnStage ? [] : `${goal}: no control for ${JSON.stringify(command)}`;
  });
  return goal in metGoalsOf(track.story) ? problems : [...problems, `${goal}: not met`];
}

const allProblemsOf = (track: TrackHandle) =>
  SANDBOX_GOALS.flatMap((goal) => problemsOf(track, goal));

test.each([newSandbox(), newSandbox('minikafka'), newClusterSandbox()])(
  'a new run of “$title” has met no goal, and each can be shown',
  async ({ modelId, config }) => {
    const track = await openTrack(modelId, config);
    expect(metGoalsOf(track.story)).toEqual({});
    expect(allProblemsOf(track)).toEqual([]);
  },
);

describe('after random clicks', async () => {
  const broker = fc.constantFrom(1, 2, 3);
  const node = fc.constantFrom(1, 2, 3, 'controller' as const);
  const click = fc.oneof(
    fc.record({ type: fc.constantFrom('crash' as const, 'pause' as const), node }),
    fc
      .tuple(broker, fc.constantFrom(1, 2, 3, 'controller' as const, 'client' as const))
      .filter(([one, other]) => one !== other)
      .map(([one, peer]): Command => ({ type: 'disconnect', node: one, peer, holds: true })),
    broker.map((value): Command => ({ type: 'alterConfig', name: 'min.insync.replicas', value })),
    fc.constantFrom('0', '1').map((acks): Command => ({
      type: 'configureProducer',
      client: 'producer',
      config: { acks },
    })),
    fc.constant<Command>({ type: 'configureProducer', client: 'producer', intervalMs: 0 }),
  );
  const clicks = fc.array(fc.tuple(click, fc.integer({ min: 1, max: 14_000 })), {
    minLength: 1,
    maxLength: 4,
  });
  const runs = (await fc.sample(clicks, { seed: SEED, numRuns: caseCount(3) })).map((run) =>
    run.flatMap(([command, ms]): Command[] => [{ ...command }, wait(ms)]),
  );

  test.each(runs.map((commands, index) => ({ commands, index })))(
    'every open goal can be shown in run $index',
    async ({ commands }) => {
      expect(allProblemsOf(await sandboxWith({}, commands)), JSON.stringify(commands)).toEqual([]);
    },
  );
});

describe('the request that Show me has fenced is the deposed leader’s', () => {
  const { config } = newSandbox();
  test.each([
    ['in a new sandbox', config],
    ['without clients', { ...config, clients: { producers: [], consumers: [] } }],
    ['with several partitions', newClusterSandbox().config],
  ])('%s', async (_, settings) => {
    const track = await openTrack('kafka', settings);
    const { leader } = track.end.view.partition;
    expect(problemsOf(track, 'fenced')).toEqual([]);
    track.perform(wait(3_000));
    const { moves } = defined(demonstrationOf(track, 1, 'fenced'));
    for (const command of moves) track.perform(command);
    const { event, after } = track.frame(defined(metGoalsOf(track.story).fenced));
    expect(event).toMatchObject({
      type: 'AlterPartitionAnswered',
      error: 'FENCED_LEADER_EPOCH',
      leader,
    });
    expect(after.view.partition.leader).not.toBe(leader);
  });
});

test('a cluster in which a goal cannot be met has no demonstration', async () => {
  const track = await sandboxWith({ brokers: '1', minInsyncReplicas: '1', 'kafka.metadataMs': '' });
  expect(demonstrationOf(track, track.commands.length, 'election')).toBeNull();
});

describe('a goal is met by a step of its kind, however that came about', () => {
  const crash = (node: number): Command => ({ type: 'crash', node });
  const goalsAfter = async (...commands: Command[]) =>
    Object.keys(metGoalsOf((await sandboxWith({}, commands)).story));

  test('an election that removes the leader shrinks the ISR too', async () => {
    expect(await goalsAfter(crash(1), wait(12_000))).toEqual(['election', 'shrink']);
  });

  test('a write that only times out is not rejected', async () => {
    const goals = await goalsAfter({ type: 'pause', node: 'controller' }, crash(2), wait(40_000));
    expect(goals).toEqual(['stall']);
  });

  test('a deleted log is not truncated', async () => {
    expect(await goalsAfter(crash(3), { type: 'loseLog', broker: 3 })).toEqual([]);
  });

  test('a goal is met from the frame of its event', async () => {
    const track = await sandboxWith({}, [crash(1), wait(12_000)]);
    const frame = defined(metGoalsOf(track.story).election);
    const leaders = [frame - 1, frame].map((at) => track.frame(at).after.view.partition.leader);
    expect(leaders).toEqual([1, 2]);
  });
});
