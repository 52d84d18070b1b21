import { describe, expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { defined } from '#sim/core/testing/defined';
import { configForm } from './config-form';
import { KAFKA_4_4, settingsOf } from './defaults';
import { kafkaDefinition } from './definition';
import { kafka } from './model';
import { clock, Run } from './testing/play';
import {
  isKnownVersion,
  KAFKA_VERSIONS,
  nearestVersion,
  parseVersion,
  rulesOf,
  type Rule,
} from './versions';

/** Read from Kafka's sources jars: the last release before each change, the first one with it, and the switch's new value. */
const CHANGES: readonly [Rule, string, string, boolean][] = [
  ['truncateByHighWatermark', '0.10', '0.11', false],
  ['epochInReply', '1.1.1', '2.0.0', true],
  ['epochStartCheck', '2.0.0', '2.0.1', true],
  ['epochEntryAtElection', '2.0.0', '2.0.1', true],
  ['fetchEpochCheck', '2.0.1', '2.1.0', true],
  ['staleLatestOffset', '2.1.1', '2.2.0', false],
  ['eligibilityCheck', '3.2.3', '3.3.0', true],
  ['brokerEpochCheck', '3.4.1', '3.5.0', true],
  ['epochBumpOnShrink', '3.5.2', '3.6.0', false],
  ['epochBumpOnProposal', '3.2.3', '3.3.0', true],
  ['epochBumpOnProposal', '3.5.2', '3.6.0', false],
  ['strictMinIsr', '3.6.2', '3.7.0', true],
  ['uncappedMinIsr', '3.6.2', '3.7.0', false],
  ['uncleanElectionSetting', '3.8.1', '3.9.0', true],
  ['staleFetchGuard', '3.9.0', '3.9.1', true],
  ['staleFetchGuard', '4.0.0', '4.0.1', true],
  ['fencingEndsSession', '3.9.2', '4.0.0', false],
  ['eligibleLeaderReplicas', '4.0.2', '4.1.0', true],
  ['lastKnownLeaderAlive', '4.0.2', '4.1.0', true],
];

test.each(CHANGES)('%s changes between %s and %s', (rule, last, first, value) => {
  expect(rulesOf(last)[rule]).toBe(!value);
  expect(rulesOf(first)[rule]).toBe(value);
});

test('the newest version has the default rules, and a version without a patch is its last release', () => {
  expect(rulesOf('4.4')).toStrictEqual(KAFKA_4_4);
  expect(rulesOf('3.9')).toEqual(rulesOf('3.9.2'));
  expect(rulesOf('2.0')).toEqual(rulesOf('2.0.1'));
});

test('the unclean setting counts except in a KRaft cluster before 3.9', () => {
  const ignoring = (mode?: 'zookeeper' | 'unknown') =>
    KAFKA_VERSIONS.filter((version) => !rulesOf(version, mode).uncleanElectionSetting);
  expect(ignoring()).toEqual(['3.3', '3.4', '3.5', '3.6', '3.7', '3.8']);
  expect([...ignoring('zookeeper'), ...ignoring('unknown')]).toEqual([]);
});

test.each([
  ['9.9', '4.4'],
  ['4.5.1', '4.4'],
  ['3.10', '3.9'],
  ['2.9', '2.8'],
  ['0.9.0.1', '0.10'],
])('%s is not known, and %s is nearest', (text, nearest) => {
  const version = parseVersion(text) ?? '';
  expect(isKnownVersion(version)).toBe(false);
  expect(nearestVersion(version)).toBe(nearest);
});

describe('the form', () => {
  const { defaultConfig } = kafkaDefinition;
  const parse = (generation: string, base = defaultConfig) => {
    const values = configForm.fields(base).map(({ name, start }) => [name, start] as const);
    return configForm.parse({ ...Object.fromEntries(values), generation }, base);
  };
  const configOf = (...typed: Parameters<typeof parse>) => {
    const parsed = parse(...typed);
    return defined('config' in parsed ? parsed.config : undefined);
  };

  test.each([...KAFKA_VERSIONS, '3.9.0'])('gives %s its rules and its name', (version) => {
    const config = configOf(version, configOf('2.1'));
    expect(settingsOf(config).behaviour).toEqual(rulesOf(version));
    expect(kafka.titleOf(config)).toBe(`Apache Kafka ${version}`);
    expect(configForm.fields(config)).toContainEqual(
      expect.objectContaining({ name: 'generation', start: version }),
    );
  });

  test('lets a default follow the version, and keeps a value that was changed', () => {
    const base = { ...defaultConfig, replicaLagTimeMaxMs: 5_000 };
    expect(configForm.following?.({ generation: '0.10' }, base)).toEqual({
      'kafka.uncleanLeaderElection': 'true',
      'kafka.brokerSessionTimeoutMs': '6000',
    });
  });

  test('rejects a version that is not known', () => {
    expect(parse('9.9')).toHaveProperty('problem.reason', expect.stringMatching(/9\.9.* 4\.4\./));
  });
});

test.each([
  ['3.2', true],
  ['3.3', false],
  ['3.4', false],
])('in Kafka %s, a fenced broker joins the ISR: %s', (version, joins) => {
  const run = new Run({ behaviour: rulesOf(version) });
  run.then({ type: 'setLink', from: 1, to: 'controller', state: 'cut' }, clock(11_000));
  expect(run.registered.isr.includes(1)).toBe(joins);
});

test.each([
  ['2.8', false],
  ['3.6', false],
  ['3.9', false],
  ['4.0', true],
  ['4.4', true],
])('in Kafka %s, a restart just after a clean shutdown is rejected: %s', (version, isRejected) => {
  const restarted = (stop: Command) =>
    new Run({ behaviour: rulesOf(version) })
      .then(stop, clock(100), { type: 'start', node: 2 }, clock(4_000))
      .eventsOf('RegistrationRefused').length > 0;
  expect(restarted({ type: 'shutdown', broker: 2 })).toBe(isRejected);
  expect(restarted({ type: 'crash', node: 2 })).toBe(true);
});

test.each([
  ['3.2', 'usual', 0],
  ['3.3', 'usual', 1],
  ['3.5', 'usual', 1],
  ['3.5', 'zookeeper', 0],
  ['3.6', 'usual', 0],
] as const)('in Kafka %s (%s), a shrink by the leader ends in epoch %i', (version, mode, epoch) => {
  const run = new Run({ behaviour: rulesOf(version, mode) });
  const link = { type: 'setLink', from: 3, to: 1 } as const;
  run.then({ ...link, state: 'cut' }, { type: 'produce', acks: '1', values: ['a'] }, clock(50_000));
  expect(run.registered).toMatchObject({ leader: 1, isr: [1, 2], leaderEpoch: epoch });
  // A response with the new epoch does not confirm the shrink (LR-2), so the leader learns it from the metadata.
  expect(run.eventsOf('AlterPartitionFailed')).toHaveLength(epoch);
  run.then({ ...link, state: 'open' }, clock(40_000));
  expect(run.registered).toMatchObject({ leader: 1, isr: [1, 2, 3], leaderEpoch: epoch });
});
