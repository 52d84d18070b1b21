import { describe, expect, test } from 'vitest';
import { upgradeHead } from '#documents/migrations/stored-run';
import type { ClusterConfig } from '#sim/core/model';
import { settingsOf } from '#sim/models/kafka/defaults';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import { KAFKA_VERSIONS, rulesOf, versionOf } from '#sim/models/kafka/versions';
import { readMarkdown } from './markdown/read';
import { writeMarkdown } from './markdown/write';
import { readAs } from './read-file';

const lessonOf = (...head: string[]) =>
  readMarkdown({
    text: ['---', ...head, '---', '## One', '```run', 'produce a', '```'].join('\n'),
    name: null,
  }).lesson;

const source = (fields: object) => ({ text: JSON.stringify(fields), name: null });
const runConfig = (config: object, format?: string) =>
  readAs('run', source({ format, config, commands: [] })).config;

function valuesOf(config: ClusterConfig) {
  const { uncleanLeaderElection, brokerSessionTimeoutMs } = settingsOf(config);
  return [uncleanLeaderElection, config.replicaLagTimeMaxMs, brokerSessionTimeoutMs];
}

describe('a typed file', () => {
  // The values are from KafkaConfig.scala at these releases.
  test.each([
    ['0.10', [true, 10_000, 6_000]],
    ['0.11', [false, 10_000, 6_000]],
    ['2.4.1', [false, 10_000, 6_000]],
    ['2.5.0', [false, 30_000, 18_000]],
    ['3.2', [false, 30_000, 18_000]],
    ['3.3', [false, 30_000, 9_000]],
    ['4.4', [false, 30_000, 9_000]],
  ])('gets the defaults of Kafka %s', (kafka, values) => {
    expect(valuesOf(runConfig({ kafka }))).toEqual(values);
    expect(valuesOf(lessonOf(`kafka: ${kafka}`).config)).toEqual(values);
  });

  test('keeps the values that it gives', () => {
    const { config } = lessonOf(
      'unclean.leader.election.enable: false',
      'kafka: 0.10',
      'replica.lag.time.max.ms: 30s',
      'broker.session.timeout.ms: 9s',
    );
    expect(valuesOf(config)).toEqual([false, 30_000, 9_000]);
  });

  test('gives its topics the version’s default, unless it or they have a value', () => {
    const topics = [
      { name: 'a' },
      { name: 'b', partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 },
      { name: 'c', uncleanLeaderElection: false },
    ];
    const uncleanWith = (more: object) =>
      settingsOf(runConfig({ kafka: { version: '0.10', topics, ...more } })).topics?.map(
        (topic) => topic.uncleanLeaderElection === true,
      );
    expect(uncleanWith({})).toEqual([true, true, false]);
    expect(uncleanWith({ uncleanLeaderElection: false })).toEqual([false, false, false]);
  });

  test('can name a ZooKeeper cluster, which heeds the unclean setting', () => {
    const { config } = lessonOf('kafka: 3.5', 'zookeeper: true');
    expect(runConfig({ kafka: { version: '3.5', zookeeper: true } })).toEqual(config);
    expect(settingsOf(config)).toMatchObject({
      brokerSessionTimeoutMs: 18_000,
      behaviour: { uncleanElectionSetting: true, epochBumpOnProposal: false },
    });
    expect(versionOf(settingsOf(config))).toEqual({ version: '3.5', changedRules: 0 });
  });

  test.each([
    ['kafka: 4.0', 'zookeeper: true', /cannot use ZooKeeper/],
    ['brokers: 3', 'zookeeper: true', /cannot use ZooKeeper/],
    ['kafka: 2.8', 'zookeeper: false', /only with ZooKeeper/],
  ])('cannot have %s and %s', (first, second, reason) => {
    expect(() => lessonOf(first, second)).toThrow(reason);
  });
});

describe.each(KAFKA_VERSIONS.slice(0, -1))('what 0.7 had for Kafka %s', (version) => {
  const behaviour = { ...rulesOf(version), epochBumpOnProposal: false };
  const before = kafkaCluster({ kafka: { version, behaviour } });
  const stored: unknown = JSON.parse(
    JSON.stringify(before, (key, value: unknown) =>
      key === 'epochBumpOnProposal' ? undefined : value,
    ),
  );

  test('stays in files and in storage, and keeps its name', () => {
    const lesson = { title: 'A', start: { label: 'start', text: '' }, steps: [] };
    for (const config of [stored as object, { kafka: version }]) {
      const lessons = [{ ...lesson, id: 'carried', config }];
      const carrier = readAs(
        'lesson',
        source({ format: 'isrscope-lesson/6', ...lesson, config, lessons }),
      );
      const talk = readAs(
        'playlist',
        source({ format: 'isrscope-playlist/8', items: [], lessons }),
      );
      expect(runConfig(config, 'isrscope-run/6')).toEqual(before);
      for (const read of [carrier, carrier.lessons?.[0], talk.lessons[0]])
        expect(read?.config).toEqual(before);
    }
    expect(upgradeHead({ version: 6, modelId: 'kafka', config: stored })).toHaveProperty(
      'config',
      before,
    );
    expect(versionOf(settingsOf(before))).toEqual({ version, changedRules: 0 });
  });

  test('stays in a document, also when that is written again', () => {
    const lesson = lessonOf('base: kafka/3', `kafka: ${version}`);
    expect(lesson.config).toEqual(before);
    expect(lessonOf(`config: ${JSON.stringify(stored)}`).config).toEqual(before);
    expect(readMarkdown({ text: writeMarkdown(lesson), name: null }).lesson.config).toEqual(before);
  });
});
