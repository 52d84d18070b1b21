import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/config';
import { openTrackOf } from '#sim/engine/track-handle';
import { KAFKA_4_4, olderRules } from '#sim/models/kafka/defaults';
import { kafka } from '#sim/models/kafka/model';
import {
  crash,
  FENCED,
  link,
  pause,
  produce,
  resume,
  start,
  wait,
} from '#sim/models/kafka/testing/commands';
import { configOf, type RigOptions } from '#sim/models/kafka/testing/options';
import { violationsAt } from './violations';
import { plainCluster } from '#sim/models/kafka/testing/walk-clusters';
import type { KafkaConfig } from '#sim/models/kafka/config-schema';
import { replayed } from '#content/testing/replayed';

function trackOf(config: ClusterConfig, commands: readonly Command[]) {
  const track = openTrackOf(kafka, config);
  for (const command of commands) track.perform(command);
  return track;
}

const reassign = (...replicas: number[]): Command[] => [
  { type: 'reassign', replicas },
  wait(1_000),
];

test.each<[string, RigOptions, Command[]]>([
  [
    'an unregistered broker',
    { brokers: [1, 2], minIsr: 2 },
    [crash(1), { type: 'unregisterBroker', broker: 1 }, start(1), FENCED],
  ],
  [
    'an unregistered broker',
    { brokers: [1, 2], minIsr: 2 },
    [
      ...[produce('1', 'a'), wait(2)],
      { type: 'crash', node: 1, keep: 0 },
      { type: 'unregisterBroker', broker: 1 },
      ...[start(1), FENCED],
    ],
  ],
  [
    'a reassignment removed',
    { minIsr: 3 },
    [produce('all', 'a'), wait(2_000), ...reassign(1, 2), crash(2), FENCED, ...reassign(1, 2, 3)],
  ],
  [
    'cancelling a reassignment',
    { kafka: { replicas: [1], uncleanLeaderElection: true } },
    [crash(1), crash(2), FENCED, ...reassign(1, 2), { type: 'cancelReassignment' }, wait(100)],
  ],
])('the gap with “%s” is called real Kafka', (words, options, commands) => {
  const track = trackOf(configOf(options), commands);
  const [first] = violationsAt(track, track.frameCount - 1);
  expect(first?.account).toMatch(/^Real Kafka has this gap too/);
  expect(first?.account).toContain(words);
});

test('a dropped proposal is called real Kafka and harmless, but only from its frame on', () => {
  const config = plainCluster([1, 2, 3], 1, { metadataMs: [490, 9, 14] });
  const track = trackOf(config, [pause(2), pause(3), FENCED, resume(2), resume(3), wait(2_500)]);
  const [last] = violationsAt(track, track.frameCount - 1);
  expect(last?.account).toMatch(
    /^Real Kafka.*dropped an ISR change.*No acknowledged record has been lost/,
  );
  expect(last?.isHarmlessGap).toBe(true);
  expect(violationsAt(track, 0)).toMatchObject([{ isKnownGap: true, isHarmlessGap: false }]);
});

test('a minimum that the leader has not applied yet is called real Kafka', () => {
  const unclean = (value: number): Command => ({
    type: 'alterConfig',
    name: 'unclean.leader.election.enable',
    value,
  });
  const track = trackOf(plainCluster([1, 2, 3], 1, { metadataMs: [5, 9, 14] }), [
    ...[link('controller', 1, 'held'), unclean(1), wait(50), unclean(0)],
    { type: 'alterConfig', name: 'min.insync.replicas', value: 2 },
    ...[pause(2), pause(3), produce('1', 'a'), FENCED, link('controller', 1, 'open'), wait(100)],
  ]);
  expect(violationsAt(track, track.frameCount - 1)[0]?.account).toMatch(
    /^Real Kafka.*a higher min.insync.replicas/,
  );
});

test('a gap is not called harmless once every copy of a committed record is gone', () => {
  const gap: Command[] = [crash(1), { type: 'unregisterBroker', broker: 1 }, start(1), FENCED];
  const powerLoss = [1, 2].map((node): Command => ({ type: 'crash', node, keep: 0 }));
  const track = trackOf(configOf({ brokers: [1, 2], minIsr: 2 }), [
    produce('all', 'a'),
    wait(2_000),
    ...gap,
    ...powerLoss,
  ]);
  expect(violationsAt(track, track.frameCount - 1)[0]).toMatchObject({
    isKnownGap: true,
    isHarmlessGap: false,
  });
});

const violating = scenarios.filter(
  ({ modelId, breaks }) => modelId === 'kafka' && breaks.length > 0,
);

test.each(violating)(
  '$id says how its violations became possible, and never that a loss is none',
  async ({ id, config }) => {
    const track = await replayed(id);
    const isOlder = olderRules((config as KafkaConfig).kafka?.behaviour ?? KAFKA_4_4) > 0;
    for (const { frame, invariant } of track.breaks) {
      const accounts = violationsAt(track, frame).filter((each) => each.frame <= frame);
      for (const { account } of accounts) {
        expect(account).not.toContain('does not show');
        expect(account.includes('older rules')).toBe(isOlder);
        if (/noCommittedLoss|ackedAllDurable/.test(invariant))
          expect(account).not.toContain('No acknowledged');
      }
    }
  },
);
