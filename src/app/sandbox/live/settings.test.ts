import { describe, expect, it } from 'vitest';
import { CONTROL_KINDS } from '#sim/core/control';
import twoTopics from '#content/course/topic-across-brokers.md';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import type { TrackHandle } from '#sim/engine/track-handle';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { openTrack } from '#sim/models/load';
import { frameData } from '#analysis/frames/frame-data';
import { controlLinesOf } from '../controls/control-lines';
import { newClusterSandbox, newSandbox } from '../new-sandbox';
import { currentConfig, parseChanges } from './current-config';
import { rackWarning } from './read-setting';
import { settingsOf } from './settings';

type Open = Awaited<ReturnType<typeof openTrack>>;

const lastFrame = (track: TrackHandle) =>
  frameData(track, track.frame(track.frameCount - 1), { columns: 4 });

const labelsOf = (track: Open) => settingsOf(track, lastFrame(track)).map(({ label }) => label);

async function choose(track: Open, label: string): Promise<Open> {
  const choices = settingsOf(track, lastFrame(track)).flatMap((setting) => setting.choices);
  const change = choices.find((choice) => choice.label === label)?.change;
  if (change === undefined) throw new Error(`No choice ${label}`);
  if (typeof change === 'function') return await openTrack(change().modelId, change().config);
  track.perform(change);
  track.perform({ type: 'advanceClock', ms: 500 });
  return track;
}

it('keeps what was changed in the running cluster when a choice starts a new one', async () => {
  let track = await openTrack('kafka', newSandbox().config);
  track.perform({ type: 'alterConfig', name: 'min.insync.replicas', value: 3 });
  track.perform({
    type: 'configureProducer',
    client: 'producer',
    config: { acks: '1' },
    intervalMs: 200,
  });
  for (const label of ['Unclean election on', '5 replicas', 'Kafka 3.6'])
    track = await choose(track, label);
  expect(track.config).toMatchObject({
    minInsyncReplicas: 3,
    clients: { producers: [{ config: { acks: '1' }, intervalMs: 200 }] },
  });
  expect(track.commands).toEqual([]);
  expect(labelsOf(track)).toEqual([
    'Kafka 3.6',
    '1 partition',
    '5 replicas',
    '1 log directory per broker',
    'No zones',
    'Consumer reads from the leader',
    'Unclean election on',
  ]);
});

it('lowers min.insync.replicas with the number of replicas, in MiniKafka too', async () => {
  const mini = await choose(await openTrack('kafka', newSandbox().config), 'MiniKafka');
  const { config } = await choose(mini, '1 replica');
  expect(config).toMatchObject({ brokers: [1], minInsyncReplicas: 1 });
});

it('keeps zones and controllers when the number of replicas changes, and can remove them', async () => {
  let track = await openTrack('kafka', newSandbox().config);
  for (const label of ['3 zones, dedicated controllers', '2 replicas'])
    track = await choose(track, label);
  expect(track.config).toMatchObject({
    kafka: {
      zones: ['east', 'west'],
      voters: [{ zone: 'east' }, { zone: 'west' }, { zone: 'north' }],
    },
  });
  for (const label of ['2 zones, controllers on the brokers', '4 replicas'])
    track = await choose(track, label);
  expect(track.config).toMatchObject({
    kafka: {
      zones: ['east', 'west', 'east', 'west'],
      voters: [{ broker: 1 }, { broker: 2 }, { broker: 3 }],
    },
  });
  const { view } = (await choose(track, 'No zones')).end;
  expect([view.zones, view.quorum]).toEqual([undefined, undefined]);
});

it('changes the numbers of partitions, brokers and replicas, and returns to one partition', async () => {
  let track = await openTrack('kafka', newSandbox().config);
  const sizes = [];
  for (const label of ['12 partitions', '6 brokers', '2 brokers', '4 replicas', '1 partition']) {
    track = await choose(track, label);
    const { brokers, partition } = track.end.view;
    sizes.push([eachPartition(track).length, brokers.length, partition.replicas.length]);
  }
  expect(sizes).toEqual([
    [12, 3, 3],
    [12, 6, 3],
    [12, 2, 2],
    [12, 4, 4],
    [1, 4, 4],
  ]);
});

it('writes to every partition of a cluster in turn', async () => {
  const preset = await openTrack('kafka', newClusterSandbox().config);
  for (const track of [await choose(preset, '4 partitions'), preset]) {
    track.perform({ type: 'advanceClock', ms: 2_000 * track.partitionNames.length + 1_000 });
    for (const { end } of eachPartition(track))
      expect(end.view.partition.highWatermark).toBeGreaterThan(0);
  }
});

it('keeps a consumer of another partition than the open one', async () => {
  const track = (await openTrack('kafka', newClusterSandbox().config)).inPartition(3);
  const { view } = lastFrame(track);
  expect(view.clients?.consumers).toEqual([]);
  expect(currentConfig(track, { view })).toMatchObject({
    clients: { consumers: [{ client: 'consumer' }] },
  });
});

it('keeps the topics, partitions and keys that the clients were given', async () => {
  const clients = { producers: [], consumers: [] };
  const track = await openTrack('kafka', { ...twoTopics.config, clients });
  const producer = { client: 'p', topic: 'audit', keys: ['alice'] };
  const consumer = { client: 'c', topic: 'audit', partition: 1 };
  track.perform({ type: 'configureProducer', ...producer });
  track.perform({ type: 'configureConsumer', ...consumer });
  for (const { end } of [track, track.inPartition(1)]) {
    expect(currentConfig(track, end, { 'kafka.partitions': '4' })).toMatchObject({
      clients: { producers: [producer], consumers: [consumer] },
    });
  }
});

it('moves a consumer whose partition the new cluster does not have', async () => {
  const track = await openTrack('kafka', newClusterSandbox().config);
  track.perform({ type: 'configureConsumer', client: 'consumer', partition: 3 });
  const partitionAfter = async (label: string) =>
    (await choose(track, label)).end.view.clients?.consumers[0]?.partition;
  expect([await partitionAfter('4 partitions'), await partitionAfter('2 partitions')]).toEqual([
    3, 0,
  ]);
  expect((await choose(track, '1 partition')).config).not.toHaveProperty(
    'clients.producers.0.keys',
  );
});

it('offers only numbers of partitions that leave every topic in place', async () => {
  const track = await openTrack('kafka', twoTopics.config);
  const setting = settingsOf(track, lastFrame(track)).find(({ label }) =>
    label.endsWith('partitions'),
  );
  expect(setting?.choices[0]?.label).toBe('3 partitions');
  const replicas = eachPartition(await choose(track, '3 partitions')).map(
    ({ end }) => end.view.partition.replicas.length,
  );
  expect(replicas).toEqual([3, 2, 2]);
});

describe('with two topics', () => {
  const a = { name: 'a', minInsyncReplicas: 2, partitions: 2, replicationFactor: 3 };
  const b = { ...a, name: 'b', minInsyncReplicas: 1, partitions: 1, replicationFactor: 1 };
  const topics = [a, { ...b, uncleanLeaderElection: true }];
  const open = () =>
    openTrack('kafka', {
      ...twoTopics.config,
      clients: { producers: [], consumers: [] },
      kafka: { ...kafkaDefaults([1, 2, 3, 4]), topics },
    });
  const changeOf = (track: TrackHandle, label: string, frame = lastFrame(track)) => {
    const choices = settingsOf(track, frame).flatMap((setting) => setting.choices);
    const change = choices.find((choice) => choice.label === label)?.change;
    return typeof change === 'function' ? change().config : change;
  };

  it('shows and changes the first topic in the cluster view, whichever topic the event concerns', async () => {
    const track = await open();
    track.perform({ type: 'produce', acks: 'all', values: ['x'], topic: 'b' });
    track.perform({ type: 'advanceClock', ms: 200 });
    const frames = track
      .frames({ from: 0, to: track.frameCount })
      .map((frame) => frameData(track, frame, { columns: 4 }));
    expect(frames.map(({ view }) => view.settings.minInsyncReplicas)).toContain(1);
    for (const frame of frames) {
      expect(settingsOf(track, frame).map(({ label }) => label)).toEqual(
        expect.arrayContaining(['a: 3 replicas', 'a: Unclean election off']),
      );
      const nextRequest = { acks: 'all', epochsBehind: 0 };
      const state = { run: track, frame, produced: 0, kinds: CONTROL_KINDS, nextRequest };
      expect(controlLinesOf('isr', state)).toMatchObject([
        { parts: [{}, 'min ISR 2', { effect: { command: { topic: 'a', value: 3 } } }] },
      ]);
      expect(changeOf(track, 'Kafka 3.6', frame)).toMatchObject({
        kafka: { topics: [{ ...a, uncleanLeaderElection: false }, topics[1]] },
      });
    }
  });

  it('shows and changes the topic of the open partition', async () => {
    const track = (await open()).inPartition(2);
    expect(settingsOf(track, lastFrame(track)).map(({ label }) => label)).toContain('b: 1 replica');
    expect(changeOf(track, 'Unclean election off')).toMatchObject({ topic: 'b', value: 0 });
    expect(changeOf(track, '2 replicas')).toMatchObject({
      kafka: { topics: [a, { ...b, replicationFactor: 2 }] },
    });
  });

  it.each([null, 2])('keeps each replication factor that fits, with %s open', async (partition) => {
    const track = (await open()).inPartition(partition);
    expect(changeOf(track, '5 brokers')).toMatchObject({ kafka: { topics } });
    expect(changeOf(track, '2 brokers')).toMatchObject({
      kafka: { topics: [{ ...a, replicationFactor: 2 }, b] },
    });
    expect(changeOf(track, '1 broker')).toMatchObject({
      kafka: { topics: [{ minInsyncReplicas: 1, replicationFactor: 1 }, b] },
    });
  });

  it('places listed replicas again on fewer brokers', async () => {
    const track = await choose(await openTrack('kafka', twoTopics.config), '2 brokers');
    for (const { end } of eachPartition(track))
      expect(end.view.partition.replicas.toSorted((one, other) => one - other)).toEqual([1, 2]);
  });

  it.each([null, 0, 2])('keeps live changes to every topic, with %s open', async (partition) => {
    const track = await open();
    track.perform({ type: 'alterConfig', topic: 'a', name: 'min.insync.replicas', value: 3 });
    const name = 'unclean.leader.election.enable';
    track.perform({ type: 'alterConfig', topic: 'b', name, value: 0 });
    track.perform({ type: 'advanceClock', ms: 500 });
    for (const label of ['Kafka 3.6', '5 brokers']) {
      expect(changeOf(track.inPartition(partition), label)).toMatchObject({
        kafka: {
          topics: [
            { minInsyncReplicas: 3 },
            { minInsyncReplicas: 1, uncleanLeaderElection: false },
          ],
        },
      });
    }
  });
});

describe('log directories', () => {
  const countsOf = (track: Open) =>
    track.end.view.brokers.map(({ logDirs }) => logDirs?.length ?? 1);

  it('follow the number of brokers, and can be set back', async () => {
    let track = await openTrack('kafka', newSandbox().config);
    for (const label of ['2 log directories per broker', '4 replicas'])
      track = await choose(track, label);
    expect(countsOf(track)).toEqual([2, 2, 2, 2]);
    expect(countsOf(await choose(track, '1 log directory per broker'))).toEqual([1, 1, 1, 1]);
  });

  it('keep a scenario’s own placement until the assignment changes', async () => {
    const { config } = newSandbox();
    if (!('kafka' in config)) throw new Error('Not Kafka');
    const kafka = { ...config.kafka, logDirs: [1, 1, 2], secondLogDir: { 3: ['t-0'] } };
    const track = await openTrack('kafka', { ...config, kafka });
    expect((await choose(track, 'Kafka 3.6')).config).toMatchObject({
      kafka: { logDirs: [1, 1, 2], secondLogDir: { 3: ['t-0'] } },
    });
    expect(countsOf(await choose(track, '2 replicas'))).toEqual([1, 1]);
  });
});

describe('follower reads', () => {
  function readReplicaOf(track: Open) {
    track.perform({ type: 'advanceClock', ms: 3_000 });
    return track.end.view.clients?.consumers[0]?.readReplica;
  }

  it('take one choice, and then change while the cluster runs', async () => {
    const track = await choose(
      await openTrack('kafka', newSandbox().config),
      'Consumer reads in zone west',
    );
    expect(readReplicaOf(track)).toBe(2);
    expect(await choose(track, 'Consumer reads in zone north')).toBe(track);
    expect(readReplicaOf(track)).toBe(3);
    expect(labelsOf(await choose(track, 'No zones'))).toContain('Consumer reads from the leader');
    expect(readReplicaOf(await choose(track, 'Consumer reads from the leader'))).toBeUndefined();
  });

  it('are not offered in the leader’s zone at first, and later that zone is marked', async () => {
    const choicesOf = (track: Open) =>
      settingsOf(track, lastFrame(track)).find(({ title }) => title === 'client.rack')?.choices ??
      [];
    const plain = await openTrack('kafka', newSandbox().config);
    expect(choicesOf(plain).map(({ label }) => label.split(' ').at(-1))).toEqual([
      'leader',
      'west',
      'north',
    ]);
    const zoned = await choose(plain, 'Consumer reads in zone west');
    expect(choicesOf(zoned).filter(({ description }) => description !== undefined)).toMatchObject([
      { label: 'Consumer reads in zone east' },
    ]);
  });

  it('say why a client.rack would have no effect', async () => {
    const plain = await openTrack('kafka', newSandbox().config);
    const zoned = await choose(plain, 'Consumer reads in zone west');
    const warning = ({ config }: Open, rack: string) =>
      rackWarning(config, { 'client.rack': rack });
    expect(warning(plain, 'west')).toContain('replica.selector.class');
    expect(warning(zoned, 'x')).toContain('The brokers are in east, west and north.');
    expect(warning(zoned, 'north')).toBeNull();
  });

  it('reject a selector without zones', async () => {
    const parsed = parseChanges(newSandbox(), { 'kafka.rackAwareReplicaSelector': 'true' });
    if ('problem' in parsed) throw new Error(parsed.problem.reason);
    await expect(openTrack('kafka', parsed.config)).rejects.toThrow('needs a zone');
  });
});

it('gives a chosen version its defaults, and keeps the sandbox’s lag limit', async () => {
  const old = await choose(await openTrack('kafka', newSandbox().config), 'Kafka 0.10');
  expect(old.config).toMatchObject({
    replicaLagTimeMaxMs: 10_000,
    kafka: { uncleanLeaderElection: true, brokerSessionTimeoutMs: 6_000 },
  });
  expect((await choose(old, 'Kafka 4.4')).config).toMatchObject({
    replicaLagTimeMaxMs: 10_000,
    kafka: { uncleanLeaderElection: false, brokerSessionTimeoutMs: 9_000 },
  });
});

it('starts a sandbox with one partition or several with a lag limit of 10 s', () => {
  for (const { config } of [newSandbox(), newClusterSandbox()])
    expect(config.replicaLagTimeMaxMs).toBe(10_000);
});
