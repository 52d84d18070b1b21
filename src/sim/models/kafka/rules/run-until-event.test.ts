import { describe, expect, it } from 'vitest';
import type { Command } from '#sim/core/command';
import type { BrokerId } from '#base/ids';
import { executePart, executeCommand, type CommandFrame } from '#sim/core/execute';
import { openTrackOf } from '#sim/engine/track-handle';
import { commandSentence } from '../..';
import { AWAITED_KINDS, type AwaitedKind } from '../commands/awaited-events';
import { kafka } from '../model';
import { runEndedSentence } from '../narration/run-ended';
import type { KafkaState } from '../state';
import { configOf } from '../testing/options';
import { clock, link, produce, Run } from '../testing/play';
import { aimedAt } from '../topics/command-target';

const until = (kind: AwaitedKind, broker?: BrokerId, more: object = {}): Command => ({
  type: 'runUntil',
  until: broker === undefined ? { kind } : { kind, broker },
  limitMs: 60_000,
  ...more,
});
const crash = (node: BrokerId): Command => ({ type: 'crash', node });
const start = (node: BrokerId): Command => ({ type: 'start', node });
const send: Command = { type: 'send', client: 'p' };
const producer = (config = {}): Command => ({ type: 'configureProducer', client: 'p', config });

const idle = () => new Run({ minIsr: 2 }).then(produce('all', 'a'), clock(1_000));
const withoutFollowers = () => idle().then(crash(2), crash(3), clock(15_000));
const restarted = () => idle().then(crash(3), clock(15_000), start(3));
const isolated = () => idle().then({ type: 'disconnect', node: 1 }, produce('1', 'b'));
const diverged = () =>
  isolated().then(clock(15_000), produce('1', 'c'), clock(100), { type: 'reconnect', node: 1 });

function ended(run: Run) {
  const event = run.events.at(-1);
  if (event?.type !== 'RunEnded') throw new Error(`the last event is ${event?.type}`);
  return event;
}

/** Takes a command in parts of `size` messages and timers. */
function framesOf(before: KafkaState, command: Command, size = Infinity) {
  const frames: CommandFrame<KafkaState>[] = [];
  for (let state = before, isFirst = true; ; isFirst = false) {
    const part = {
      start: isFirst ? null : before,
      handled: 0,
      isSuspended: false,
      suspend: (): boolean => (part.isSuspended = part.handled >= size),
      count: (): void => void (part.handled += 1),
    };
    const taken = executePart(kafka, state, { commandNumber: 99, command }, part);
    frames.push(...taken.frames);
    ({ state } = taken);
    if (!part.isSuspended) return frames;
  }
}

/** A kind, a run in which it comes, its event, the brokers that it is about, and one that it is never about. */
type Case = [AwaitedKind, string, () => Run, object, BrokerId[], BrokerId | undefined];

const CASES: readonly Case[] = [
  [
    'append',
    'on the leader',
    () => idle().then(crash(3), produce('1', 'b')),
    { type: 'RecordsAppended' },
    [1],
    3,
  ],
  [
    'append',
    'on a follower',
    () => idle().then(crash(3), produce('1', 'b'), until('append')),
    { type: 'FollowerFetched' },
    [2],
    1,
  ],
  [
    'acknowledgement',
    'of produce',
    () => idle().then(produce('all', 'b')),
    { type: 'ProduceAcknowledged' },
    [1],
    2,
  ],
  [
    'acknowledgement',
    'of send',
    () => idle().then(producer(), send),
    { type: 'RecordAcknowledged' },
    [1],
    2,
  ],
  [
    'rejection',
    'of produce',
    () => withoutFollowers().then(produce('all', 'b')),
    { type: 'ProduceRejected' },
    [1],
    2,
  ],
  [
    'rejection',
    'of an attempt',
    () => withoutFollowers().then(producer(), send),
    { type: 'RecordRetried' },
    [1],
    2,
  ],
  [
    'rejection',
    'of the only attempt',
    () => withoutFollowers().then(producer({ retries: 0 }), send),
    { type: 'RecordFailed' },
    [1],
    2,
  ],
  [
    'rejection',
    'by a timeout',
    () =>
      idle().then(link(1, 3, 'cut'), {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        timeoutMs: 100,
      }),
    { type: 'ProduceFailed' },
    [1],
    2,
  ],

  [
    'rejection',
    'of a stale fetch',
    () => idle().then(link(3, 'controller', 'held'), { type: 'shutdown', broker: 1 }),
    { type: 'FetchAnswered' },
    [1, 3],
    undefined,
  ],
  [
    'rejection',
    'of an AlterPartition',
    () =>
      isolated().then(
        { type: 'setLink', from: 1, to: 'controller', state: 'held' },
        clock(50_000),
        { type: 'setLink', from: 1, to: 'controller', state: 'open' },
      ),
    { type: 'AlterPartitionAnswered' },
    [1],
    2,
  ],
  [
    'rejection',
    'by a broken connection',
    () => idle().then(crash(1), produce('all', 'b')),
    { type: 'ProduceAbandoned' },
    [1],
    2,
  ],
  ['truncation', 'of a diverged log', diverged, { type: 'LogTruncated' }, [1], 2],
  [
    'isrProposal',
    'to shrink',
    () => idle().then(link(1, 3, 'cut'), produce('1', 'b')),
    { type: 'IsrChangeProposed', change: 'shrink' },
    [3],
    1,
  ],
  ['isrProposal', 'to expand', restarted, { type: 'IsrChangeProposed', change: 'expand' }, [3], 1],
  [
    'isrShrink',
    'after a crash',
    () => idle().then(crash(3)),
    { type: 'PartitionChanged', cause: 'fenced' },
    [3],
    2,
  ],
  [
    'isrExpand',
    'after a restart',
    restarted,
    { type: 'PartitionChanged', cause: 'alterPartition' },
    [3],
    2,
  ],
  [
    'election',
    'after a crash',
    () => idle().then(crash(1)),
    { type: 'PartitionChanged', election: 'isr' },
    [2],
    1,
  ],
  [
    'roleChange',
    'to leader',
    () => idle().then(crash(3), clock(15_000), crash(1)),
    { type: 'BecameLeader' },
    [2],
    1,
  ],
  ['roleChange', 'to follower', diverged, { type: 'BecameFollower', deposed: true }, [1], 2],
  ['fenced', 'after a crash', () => idle().then(crash(3)), { change: 'fenced' }, [3], 2],
  ['unfenced', 'after a restart', restarted, { change: 'unfenced' }, [3], 2],
  [
    'shutdown',
    'of the leader',
    () => idle().then({ type: 'shutdown', broker: 1 }),
    { change: 'stopped' },
    [1],
    2,
  ],
];

it('has a case for every kind', () => {
  expect([...new Set(CASES.map(([kind]) => kind))]).toEqual(AWAITED_KINDS);
});

describe.each(CASES)('a run until %s %s', (kind, _, setUp, event, brokers, other) => {
  it('stops right after the message or timer that emits the event', () => {
    for (const broker of [undefined, ...brokers]) {
      const frames = framesOf(setUp().state, until(kind, broker));
      const last = frames.at(-1);
      expect(last?.event).toMatchObject({ met: true, broker: broker ?? brokers[0] });
      // A message or timer is counted after its events.
      const ofLast = frames.filter(({ handled }) => handled + 1 === last?.handled);
      expect(ofLast.map((frame) => frame.event)).toContainEqual(expect.objectContaining(event));
    }
  });

  if (other !== undefined)
    it('ignores an event about another broker', () => {
      const run = setUp().then(until(kind, other));
      const { met, fromMs, toMs } = ended(run);
      expect([met, toMs - fromMs]).toEqual([false, 60_000]);
      expect(runEndedSentence(ended(run))).toMatch(new RegExp(`roker ${other}`));
    });

  it.each([1, 7])('has the same frames in slices of %i', (size) => {
    const { state } = setUp();
    const plain = (frames: readonly CommandFrame<KafkaState>[]) => [
      frames.map((frame) => frame.event),
      frames.at(-1)?.state,
    ];
    for (const command of [until(kind), until(kind, other, { limitMs: 3_000 })]) {
      expect(plain(framesOf(state, command, size))).toEqual(
        plain(executeCommand(kafka, state, 99, command)),
      );
    }
  });
});

describe('a run until an event', () => {
  it.each(AWAITED_KINDS)('reaches its limit if no %s comes', (kind) => {
    const run = idle().then(until(kind, undefined, { limitMs: 5_000 }));
    expect(ended(run).met).toBe(false);
    expect(runEndedSentence(ended(run))).toMatch(
      /^The clock stops at the limit of 5 s\. .*(No|not) /,
    );
  });

  it('passes the same event of other brokers', () => {
    const run = idle().then(produce('1', 'b'), until('append', 3));
    expect([run.log(1), run.log(3)]).toEqual(['a0 b0', 'a0 b0']);
    expect(runEndedSentence(ended(run))).toContain('Broker 3 has appended records to its log.');
  });

  it('does not take the loss of the leader for an election', () => {
    const run = withoutFollowers().then({ type: 'shutdown', broker: 1 }, until('election'));
    expect(ended(run)).toMatchObject({ met: false, after: { leader: null } });
    expect(ended(run.then(start(1), until('election')))).toMatchObject({ met: true, broker: 1 });
  });

  it('names no broker for a request that only the controller rejects', () => {
    const run = idle().then({ type: 'electLeader', election: 'preferred' }, until('rejection'));
    expect(runEndedSentence(ended(run))).toContain('A request has been rejected');
  });

  it('is rejected for a broker that does not exist', () => {
    const run = idle().then(until('fenced', 9));
    expect(run.events.at(-1)).toMatchObject({ type: 'CommandRejected', error: 'KEY_ERROR' });
  });

  it('has the same frames when a track replays them', () => {
    const commands = [
      producer(),
      crash(1),
      until('election'),
      send,
      until('acknowledgement'),
      start(1),
      until('isrExpand', 1),
    ];
    const track = openTrackOf(kafka, configOf({}));
    for (const command of commands) track.perform(command);
    const events = track.frames({ from: 0, to: track.frameCount }).map(({ event }) => event);
    const run = new Run().then(commands);
    expect(events).toEqual(run.events);
    expect(run.eventsOf('RunEnded').map(({ broker }) => broker)).toEqual([2, 2, 1]);
  });

  it('says what it waits for', () => {
    expect([until('isrShrink'), until('isrShrink', 3)].map((one) => commandSentence(one))).toEqual([
      'Run until the ISR shrinks, for up to 60,000 ms.',
      'Run until broker 3 leaves the ISR, for up to 60,000 ms.',
    ]);
  });
});

describe('with several partitions', () => {
  const topics = [
    { name: 'a', minInsyncReplicas: 1, replicas: [[1, 2]] },
    {
      name: 'b',
      minInsyncReplicas: 1,
      replicas: [
        [2, 3],
        [3, 2],
      ],
    },
  ];
  const cluster = () => new Run({ kafka: { topics } }).then(clock(2_000));
  const written = () =>
    cluster().then({ type: 'produce', acks: 'all', values: ['x'], topic: 'b', partition: 1 });

  it.each(['append', 'acknowledgement'] as const)('the target narrows %s', (kind) => {
    for (const target of [{}, { topic: 'b' }, { topic: 'b', partition: 1 }]) {
      const run = written().then(until(kind, undefined, target));
      expect(ended(run)).toMatchObject({ met: true, partitionNames: ['b-1'] });
    }
    for (const target of [{ topic: 'a' }, { topic: 'b', partition: 0 }])
      expect(ended(written().then(until(kind, undefined, target))).met).toBe(false);
  });

  it('names the partitions in which nothing came, unless it watched them all', () => {
    const sentence = (target: object) =>
      runEndedSentence(ended(cluster().then(until('election', undefined, target))));
    expect(sentence({ topic: 'b' })).toContain('b-0 and b-1: No leader has been elected');
    expect(sentence({})).toContain('s. No leader has been elected');
  });

  it('an event about a whole broker has no partition', () => {
    const run = cluster().then(crash(3), until('fenced', 3, { topic: 'a' }));
    expect(ended(run).met).toBe(true);
    expect(ended(run).partitionNames).toBeUndefined();
    expect(aimedAt(until('fenced'), 'b-1')).toEqual(until('fenced'));
    expect(aimedAt(until('append'), 'b-1')).toMatchObject({ topic: 'b', partition: 1 });
  });
});
