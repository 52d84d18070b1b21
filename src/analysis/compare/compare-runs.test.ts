import { describe, expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { finish } from '#sim/engine/finish';
import type { TrackHandle } from '#sim/engine/track-handle';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import { versionSettings } from '#sim/models/kafka/versions';
import { loadModel, openTrack } from '#sim/models/load';
import type { SettingChanges } from '../reports/index';
import { replayWith } from '../vary/replay-varied';
import { otherSettingsOf } from '../vary/settings-table';
import { compareRuns } from './compare-runs';
import { withLastPause } from './last-pause';
import { namesBySetting, namesByTitle } from './run-names';
import { verdictOf } from './verdict';

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const producer = (acks: string): Command => ({
  type: 'configureProducer',
  client: 'p',
  config: { acks },
});
const send = (value: string): Command => ({ type: 'send', client: 'p', value });

/** The leader takes four records while its followers cannot reach it, and then crashes. */
const FOUR_ON_THE_LEADER: readonly Command[] = [
  wait(1_000),
  { type: 'disconnect', node: 1, peer: 2 },
  { type: 'disconnect', node: 1, peer: 3 },
  ...['a', 'b', 'c', 'd'].flatMap((value) => [send(value), wait(100)]),
  { type: 'crash', node: 1 },
  wait(15_000),
];

async function run(commands: readonly Command[], version = '4.4'): Promise<TrackHandle> {
  const track = await openTrack('kafka', kafkaCluster({ kafka: versionSettings(version) }));
  for (const command of commands) track.perform(command);
  return track;
}

async function whatIf(track: TrackHandle, changes: SettingChanges) {
  const varied = finish(replayWith(await loadModel('kafka'), track, changes));
  const tracks = withLastPause([track, varied]);
  const comparison = compareRuns(tracks);
  const names = namesBySetting(tracks, changes);
  return { comparison, names: names.map(({ name }) => name), ...verdictOf(comparison, names, []) };
}

describe('four records that only the leader had', () => {
  test.each([
    ['1', 'all', 0],
    ['all', '1', 1],
  ] as const)('lead the comparison of acks=%s with acks=%s', async (acks, other, worse) => {
    const track = await run([producer(acks), ...FOUR_ON_THE_LEADER]);
    const { comparison, harm, price } = await whatIf(track, { 'producer.acks': other });
    expect(comparison.harms).toMatchObject([{ kind: 'lost', worse }]);
    expect(comparison.price).toMatchObject([{ kind: 'paused', worse: 1 - worse }]);
    expect(harm).toEqual(['4 records were lost with acks=1, against 0 with acks=all.']);
    expect(price).toEqual([
      expect.stringMatching(/^The price is that writes paused for [\d.]+ s with acks=all, but not/),
      'With acks=all, a write waits until a leader has committed it.',
    ]);
  });

  test('are not passed over if both runs lose them', async () => {
    const track = await run([producer('1'), ...FOUR_ON_THE_LEADER]);
    const { harm } = await whatIf(track, { minInsyncReplicas: '3' });
    expect(harm).toEqual([expect.stringContaining('about the same'), 'Both runs lost 4 records.']);
  });

  test('count before any leader has taken over, once no broker has them', async () => {
    const wiped: Command = { type: 'loseLog', broker: 1 };
    const track = await run([producer('1'), ...FOUR_ON_THE_LEADER.slice(0, -1), wiped]);
    const { comparison } = await whatIf(track, { 'producer.acks': 'all' });
    expect(comparison.harms[0]).toMatchObject({ worse: 0, sides: [{ value: 4 }, { value: 0 }] });
  });
});

describe('a run is named', () => {
  test('after the value that it had from its first fault on', async () => {
    const track = await run([producer('all'), wait(500), producer('1'), ...FOUR_ON_THE_LEADER]);
    expect((await whatIf(track, { 'producer.acks': 'all' })).names).toEqual(['acks=1', 'acks=all']);
  });

  test('as mixed if the value changed after that', async () => {
    const track = await run([producer('1'), ...FOUR_ON_THE_LEADER, producer('all')]);
    const { names } = await whatIf(track, { 'producer.acks': 'all' });
    expect(names).toEqual(['acks=1 in part of the run', 'acks=all']);
  });

  test('unlike another run that has the same title', () => {
    const [one, other] = namesByTitle(['Sandbox', 'Sandbox']);
    expect(one.phrase).not.toBe(other.phrase);
  });
});

describe('unclean elections', () => {
  const onlyAStaleReplicaIsLeft: readonly Command[] = [
    { type: 'crash', node: 3 },
    wait(12_000),
    { type: 'produce', acks: 'all', values: ['a'] },
    wait(100),
    { type: 'crash', node: 1 },
    { type: 'crash', node: 2 },
    wait(12_000),
    { type: 'start', node: 3 },
    wait(12_000),
  ];
  const enabled = async (version: string) => {
    const track = await run(onlyAStaleReplicaIsLeft, version);
    const offer = otherSettingsOf(track).find(({ name }) => name.startsWith('unclean'));
    return whatIf(track, offer?.changes ?? {});
  };

  test.each(['2.7', '3.9'])('trade a record for a leader in Kafka %s', async (version) => {
    const { comparison } = await enabled(version);
    expect(comparison.harms).toMatchObject([{ kind: 'lost', worse: 1 }]);
    expect(comparison.price).toMatchObject([{ kind: 'offline', worse: 0 }]);
  });

  test.each(['3.3', '3.8'])(
    'are not offered, and get no credit or blame, in Kafka %s, which ignores them',
    async (version) => {
      const track = await run(onlyAStaleReplicaIsLeft, version);
      expect(otherSettingsOf(track).filter(({ name }) => name.startsWith('unclean'))).toEqual([]);
      const { harm, price } = await whatIf(track, { 'kafka.uncleanLeaderElection': 'true' });
      expect(harm).toEqual([expect.stringContaining('about the same')]);
      expect(price).toEqual([]);
    },
  );
});
