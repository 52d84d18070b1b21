import { describe, expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { EXPERIMENTS } from '#sim/core/experiment';
import type { ClusterConfig } from '#sim/core/model';
import { isUnderReplicated } from '#sim/core/partition-health';
import { defined } from '#sim/core/testing/defined';
import { experimentCommands } from './experiments';
import { lanesOf } from '#sim/engine/lanes';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import { groupAround } from '#sim/engine/partitions/frame-group';
import { finalScoreboard } from '#sim/engine/partitions/totals';
import { captionOfStretch, sentenceAt } from '#sim/engine/story/caption';
import type { TrackHandle } from '#sim/engine/track-handle';
import { modelOf } from '#sim/models/index';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { partitionForKey } from '#sim/models/kafka/topics/key-partition';
import { openTrack } from '#sim/models/load';
import { outcomesIn } from '#analysis/debrief/outcomes';
import { read } from '#analysis/debrief/testing/read';
import { explainInCluster } from '#analysis/frames/explain-in-cluster';
import { previewResponse } from '#analysis/frames/preview';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { openTab, type Tab } from '../testing/worlds';

const BROKERS = [1, 2, 3, 4];
const REPLICAS = [
  [1, 2, 3],
  [2, 3, 4],
  [2, 4, 1],
  [3, 4, 1],
];
const CONFIG: ClusterConfig = {
  ...modelOf('kafka').defaultConfig,
  brokers: BROKERS,
  kafka: {
    ...kafkaDefaults(BROKERS),
    topics: [{ name: 'orders', minInsyncReplicas: 2, replicas: REPLICAS }],
  },
};

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const produce = (partition: number, value: string, acks = 'all'): Command => ({
  type: 'produce',
  acks,
  values: [value],
  partition,
});
/** Broker 2 acknowledges “lost” in orders-1 while nobody can fetch it, and truncates it when it returns. */
const LOSS: readonly Command[] = [
  { type: 'configureProducer', client: 'producer' },
  ...REPLICAS.map((_, partition) => produce(partition, `r${partition}`)),
  wait(1_000),
  { type: 'disconnect', node: 2 },
  produce(1, 'lost', '1'),
  wait(12_000),
  { type: 'reconnect', node: 2 },
  wait(40_000),
];

async function trackOf(commands: readonly Command[], config = CONFIG) {
  const track = await openTrack('kafka', config);
  for (const command of commands) track.perform(command);
  return track;
}

const finalOf = ({ end }: TrackHandle) => defined(end.view.clients).scoreboard;

async function create(tab: Tab, commands: readonly Command[]) {
  const request = { modelId: 'kafka', config: CONFIG, scenarioId: null, title: 'Cluster' };
  let { run } = await tab.ask({ type: 'createRun', ...request });
  for (const command of commands)
    ({ run } = await tab.ask({ type: 'perform', command, after: run.frames - 1 }));
  return run;
}

describe('a run with several partitions', () => {
  test('has rows for each partition that agree with its frames, also after it has grown', async () => {
    const track = await trackOf(LOSS.slice(0, -2));
    for (const command of LOSS.slice(-2)) {
      track.perform(command);
      for (const partition of eachPartition(track)) {
        const frames = partition.frames({ from: 0, to: track.frameCount });
        const { kinds, leaders, logEndOffsets } = partition.rows;
        expect(kinds).toEqual(frames.map(({ event }) => event.type));
        expect(leaders).toEqual(frames.map(({ after }) => after.view.partition.leader));
        expect(logEndOffsets[1]).toEqual(
          frames.map(({ after }) => after.view.brokers[1]?.log.endOffset),
        );
      }
    }
  });

  test('forgets an election in a branch before it, and in a command that is shortened', async () => {
    const start: Command[] = [{ type: 'crash', node: 2 }, produce(0, 'waiting')];
    const live = (ms: number): Command => ({ type: 'advanceClock', ms, live: true });
    const track = await trackOf([...start, live(12_000)]);
    const branch = track.upTo(start.length);
    branch.perform(live(100));
    expect(track.inPartition(1).rows.leaders.at(-1)).toBe(3);
    track.replaceClock(live(100));
    const fresh = await trackOf([...start, live(100)]);
    const [expected, ...others] = [fresh, branch, track].map((each) => {
      for (const command of [...REPLICAS.map((_, at) => produce(at, 'r')), wait(12_000)])
        each.perform(command);
      return eachPartition(each).map((one) => ({
        rows: one.rows,
        causes: one.frames({ from: 0, to: one.frameCount }).map((frame) => one.causeOf(frame)),
      }));
    });
    expect(others).toEqual([expected, expected]);
  });

  test('traces a new leader back to the election in its own partition', async () => {
    const track = await trackOf([{ type: 'crash', node: 2 }, wait(12_000)]);
    const causes = track
      .frames({ from: defined(track.commandStarts[1]), to: track.frameCount })
      .filter(({ event }) => event.type === 'BecameLeader')
      .map((frame) => [frame.event.partition, track.frame(defined(track.causeOf(frame))).event]);
    expect(Object.fromEntries(causes)).toMatchObject({
      1: { type: 'PartitionChanged', partition: 1 },
      2: { type: 'PartitionChanged', partition: 2 },
    });
  });

  test('counts the under-replicated partitions at every frame', async () => {
    const track = await trackOf(LOSS);
    const counted = Array.from({ length: track.frameCount }, (_, frame) =>
      eachPartition(track).filter((each) => isUnderReplicated(each.frame(frame).after.view)),
    ).map(({ length }) => length);
    expect(track.rows.underReplicated).toEqual(counted);
    const periods = lanesOf(track.rows)[0]?.periods ?? [];
    expect([...periods.slice(0, 2), periods.at(-1)]).toMatchObject(
      [0, 3, 0].map((underReplicated) => ({ underReplicated })),
    );
  });

  test('shows a fencing as one step with one caption', async () => {
    const track = await trackOf([{ type: 'crash', node: 2 }, wait(10_000)]);
    const changes = track.rows.kinds.flatMap((kind, at) => (kind === 'PartitionChanged' ? at : []));
    const { first, last } = groupAround(track, defined(changes[0]));
    expect(changes.filter((at) => at >= first && at <= last)).toHaveLength(3);
    expect(new Set(changes.map((at) => sentenceAt(track, at)))).toEqual(
      new Set(['Broker 2 is fenced, and two partitions get a new leader.']),
    );
  });

  test('explains a broker by a partition that it holds, and names that partition', async () => {
    const explain = (track: TrackHandle) =>
      explainInCluster(track, track.frameCount - 1, { kind: 'broker', broker: 4 });
    // Broker 4 has no replica of orders-0.
    const healthy = explain(await trackOf([wait(1_000)]));
    expect(healthy?.sentence).toMatch(/^orders-1: /);
    expect(healthy?.whyNot).toBeUndefined();
    const down = explain(await trackOf([{ type: 'crash', node: 4 }, wait(12_000)]));
    expect(down?.whyNot).toMatch(/^orders-1: .*restart broker 4/);
  });

  test('previews which partitions a second fault affects, and which of them reject writes', async () => {
    const track = await trackOf([{ type: 'crash', node: 1 }, wait(12_000)]);
    const commands = [
      { type: 'crash', node: 2 },
      { type: 'shutdown', broker: 2 },
    ] as const;
    for (const command of commands) {
      expect(previewResponse(track, { command, after: track.frameCount - 1 }).summary).toMatch(
        /^orders-0: Broker 3 becomes the leader[^.]*\. Writes with acks=all are rejected in orders-0 and orders-2\. The leader or the ISR also changes in orders-1\.$/,
      );
    }
    // The batch changes orders-1 before orders-3, which is the one that gets a new leader.
    const command = { type: 'crash', node: 3 } as const;
    expect(previewResponse(await trackOf([]), { command, after: 0 }).summary).toMatch(
      /^orders-3: .* The leader or the ISR also changes in orders-0 and orders-1\.$/,
    );
  });

  test('previews the result of a preferred election for every partition', async () => {
    const preview = async (...commands: Command[]) => {
      const track = await trackOf(commands);
      const command = { type: 'electLeader', election: 'preferred' } as const;
      return previewResponse(track, { command, after: track.frameCount - 1 }).summary;
    };
    const crash = [{ type: 'crash', node: 2 }, wait(12_000)] as const;
    expect(await preview()).toBe('No partition needs an election.');
    expect(await preview(...crash)).toMatch(/^The election fails for orders-1 and orders-2,/);
    expect(await preview(...crash, { type: 'start', node: 2 }, wait(30_000))).toBe(
      'The election succeeds for orders-1 and orders-2.',
    );
  });

  test('captions a failed election in free play, whatever records pass meanwhile', async () => {
    const track = await trackOf([{ type: 'crash', node: 2 }, wait(12_000)]);
    const from = track.frameCount;
    track.perform({ type: 'electLeader', election: 'preferred' });
    for (const command of [produce(0, 'a'), wait(1_000)]) track.perform(command);
    expect(captionOfStretch(track, { from, to: track.frameCount }).text).toMatch(
      /^orders-1: The controller could not elect the preferred leader.* The same happens in orders-2\./,
    );
  });

  test('says where a preferred election has failed, although it succeeded elsewhere', async () => {
    const track = await trackOf([
      { type: 'crash', node: 1 },
      { type: 'crash', node: 3 },
      wait(12_000),
      { type: 'start', node: 1 },
      wait(30_000),
      { type: 'electLeader', election: 'preferred' },
      wait(100),
    ]);
    const captionAt = (kind: (typeof track.rows.kinds)[number]) =>
      sentenceAt(track, track.rows.kinds.lastIndexOf(kind));
    expect(captionAt('PartitionChanged')).toContain('orders-3 is still not the preferred one.');
    expect(captionAt('ElectionAnswered')).toMatch(/fails for orders-3,.* succeeds for orders-0\.$/);
  });

  test('queues a record only behind those of its own partition', async () => {
    const send = (partition: number): Command => ({ type: 'send', client: 'producer', partition });
    const track = await trackOf([
      { type: 'configureProducer', client: 'producer' },
      wait(1_000),
      { type: 'crash', node: 2 },
      ...[1, 1, 0].map(send),
    ]);
    const ahead = track
      .frames({ from: 0, to: track.frameCount })
      .flatMap(({ event }) => (event.type === 'RecordQueued' ? event.ahead : []));
    expect(ahead).toEqual([0, 1, 0]);
  });

  test('names the partition in which an invariant breaks', async () => {
    const track = await trackOf([
      produce(1, 'committed'),
      wait(1_000),
      ...[2, 3, 4].flatMap((node): Command[] => [
        { type: 'crash', node },
        { type: 'loseLog', broker: node },
        { type: 'start', node },
      ]),
      wait(30_000),
    ]);
    expect(track.breaks).toContainEqual(
      expect.objectContaining({ invariant: 'ackedAllDurable', partition: 1 }),
    );
  });

  test('reports an invariant once for each partition in which it breaks', async () => {
    const { invariants } = await create(openTab(), [
      ...[1, 1, 2].map((partition) => produce(partition, 'committed')),
      wait(1_000),
      ...BROKERS.flatMap((node): Command[] => [
        { type: 'crash', node },
        { type: 'loseLog', broker: node },
        { type: 'start', node },
      ]),
      wait(30_000),
    ]);
    const { partition, later = [] } = defined(
      invariants.find(({ id }) => id === 'ackedAllDurable')?.broken,
    );
    expect([partition, ...later.map((each) => each.partition)].sort()).toEqual([
      'orders-1',
      'orders-2',
    ]);
  });

  test('keeps its commands’ topic when it is copied with one partition', async () => {
    const tab = openTab();
    const { frames } = await create(tab, [{ type: 'read', offset: 0, max: 0, topic: 'orders' }]);
    const { defaultConfig: config } = modelOf('kafka');
    const request = { modelId: 'kafka', config, scenarioId: null, title: 'One' };
    const { run } = await tab.ask({ type: 'createRun', ...request, copyAt: frames - 1 });
    const shown = await tab.ask({ type: 'frames', from: 0, to: run.frames, columns: 4 });
    expect(run.commandCount).toBe(1);
    expect(shown.frames.map(({ event }) => event.type)).not.toContain('CommandNotApplicable');
  });

  test('ends an experiment without waiting for a write to a partition that gets none', async () => {
    const commandsWith = async (intervalMs: number) => {
      const producers = [{ client: 'producer', intervalMs, keys: ['a'] }];
      const track = await trackOf([wait(3_000)], {
        ...CONFIG,
        clients: { producers, consumers: [] },
      });
      const idle = track.inPartition((partitionForKey('a', REPLICAS.length) + 1) % REPLICAS.length);
      return defined(experimentCommands(idle, 1, 'slowFollower'));
    };
    expect((await commandsWith(2_000)).at(-1)).toEqual((await commandsWith(0)).at(-1));
  });

  test('debriefs the partition that has lost a record, and finds the remedy', async () => {
    const track = await trackOf(LOSS);
    const { partition, headline, remedy } = read(track, { kind: 'lost' });
    expect([partition, headline]).toEqual(['orders-1', expect.stringContaining('“lost”')]);
    expect(await remedy()).toMatchObject({ label: 'acks=all' });
  });

  test('gives the whole length of a pause, although other partitions have frames during it', async () => {
    const producers = [{ client: 'producer', intervalMs: 2_000, keys: ['a', 'b', 'c', 'd', 'e'] }];
    const config = { ...CONFIG, clients: { producers, consumers: [] } };
    const track = await trackOf([wait(3_000), { type: 'crash', node: 2 }, wait(20_000)], config);
    const paused = eachPartition(track).filter((each) => finalOf(each).outages === 1);
    expect(paused.length).toBeGreaterThan(1);
    for (const each of paused) {
      expect(outcomesIn(track, defined(each.partition))).toMatchObject([
        { kind: 'paused', ms: finalOf(each).withoutWritesMs },
      ]);
    }
  });

  test('stores every replica’s log, and opens again with the same logs', async () => {
    const keyValue = new MemoryKeyValue();
    const openStore = () => Promise.resolve(keyValue);
    const { runId, frames } = await create(openTab({ openStore }), LOSS);
    const tab = openTab({ openStore });
    await tab.ask({ type: 'openRun', runId, frame: null });
    const [last] = (await tab.ask({ type: 'frames', from: frames - 1, to: frames, columns: 4 }))
      .frames;
    expect(
      last?.cluster?.partitions.map(({ replicas }) =>
        replicas.map(({ records }) => records.map(({ value }) => value).join()),
      ),
    ).toEqual(REPLICAS.map((replicas, partition) => replicas.map(() => `r${partition}`)));
    expect(last?.cluster?.lostValues).toEqual(['lost']);
    expect(await keyValue.read([`run/${runId}/log/4.1/0`])).toEqual([
      expect.stringContaining('r1'),
    ]);
  });

  test('is compared with another by its counts', async () => {
    const tab = openTab();
    const { runId } = await create(tab, LOSS);
    const source = { kind: 'changes', run: runId, changes: { minInsyncReplicas: '3' } } as const;
    const { comparison } = await tab.ask({ type: 'openComparison', source });
    expect(comparison.differences[0]?.differences[0]).toEqual({
      kind: 'belowMinIsr',
      sides: [0, 3],
    });
  });

  test.each(EXPERIMENTS)('recovers after the experiment %s', async (experiment) => {
    const producers = [{ client: 'producer', intervalMs: 500, keys: ['a', 'b', 'c', 'd', 'e'] }];
    const config = { ...CONFIG, clients: { producers, consumers: [] } };
    const track = await trackOf([wait(3_000)], config);
    const commands = defined(experimentCommands(track.inPartition(2), 1, experiment));
    for (const command of commands) track.perform(command);
    expect([track.rows.underReplicated.at(-1), finalScoreboard(track).lost]).toEqual([0, 0]);
    const stopped = commands.flatMap((command) => (command.type === 'start' ? command.node : []));
    expect(stopped).toEqual(
      { rollingRestart: BROKERS, worstMomentCrash: [2], lostDisk: [2], fullDisk: [2] }[
        experiment as string
      ] ?? [],
    );
  });
});
