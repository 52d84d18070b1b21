import { describe, expect, test } from 'vitest';
import { findSettings } from './findings';
import { resolveSettings } from './read-settings';

/** The assumed value, and then its alternatives. */
function valuesOf(name: 'replicas' | 'minIsr' | 'unclean', ...files: string[]) {
  const findings = files.flatMap((text, index) => findSettings(text, `file-${index}`));
  const { settings, alternatives } = resolveSettings(findings);
  return [settings[name], ...(alternatives[name] ?? [])];
}

const STREAMS = 'spring.kafka.streams.replication-factor';

describe.each([
  `spring.kafka.producer.acks=all\nspring.kafka.template.default-topic=tickets\n${STREAMS}=3`,
  'spring:\n  kafka:\n    streams:\n      replication-factor: 3',
  'spring.kafka.streams.properties.topic.replication.factor=3',
  'spring.cloud.stream.kafka.binder.replication-factor=3',
  'spring.cloud.stream.kafka.default.producer.topic.replication-factor=3',
  'props.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, 3);',
  'topic.creation.default.replication.factor=3',
  'topic.creation.large.replication.factor=3',
  'clusters=a,b\nreplication.factor=3',
  'app.topics.defaults.replication-factor=3',
  'SPRING_KAFKA_STREAMS_REPLICATION_FACTOR=3',
  'KAFKA_TOPIC_REPLICATION_FACTOR=3',
])('%j', (factor) => {
  test.each([1, 2])('does not override a default of %i, in any order or file', (lower) => {
    const broker = `default.replication.factor=${lower}`;
    for (const texts of [
      [broker, factor],
      [factor, broker],
    ]) {
      for (const files of [texts, [texts.join('\n')]]) {
        const [assumed, ...alternatives] = valuesOf('replicas', ...files);
        expect(assumed).toBe(lower);
        expect(alternatives).not.toEqual([]);
      }
    }
  });

  test('does not override a default that is implied or unknown', () => {
    expect(valuesOf('replicas', 'node.id=1\nlog.dirs=/data', factor)).toEqual([1, 3]);
    expect(valuesOf('replicas', factor)).toEqual([1, 3]);
  });

  test('does not reach a named topic that has no factor', () => {
    const topic = 'kafka-topics.sh --create --topic tickets';
    expect(valuesOf('replicas', 'default.replication.factor=1', topic, factor)[0]).toBe(1);
  });
});

test.each([1, 2, 3])('a factor of %i is certain beside a default that is no lower', (factor) => {
  expect(valuesOf('replicas', 'default.replication.factor=3', `${STREAMS}=${factor}`)).toEqual([
    factor,
  ]);
});

test.each([
  'kafka-topics.sh --create --topic tickets --replication-factor 3',
  'app.topics.tickets.replication-factor=3',
  'app.topic.name=tickets\napp.topic.replication-factor=3',
])('%j names its topic, and overrides the default', (topic) => {
  expect(valuesOf('replicas', 'default.replication.factor=1', topic)).toEqual([3]);
});

test.each([
  ['minIsr', 'min.insync.replicas', 1, 2],
  ['unclean', 'unclean.leader.election.enable', true, false],
] as const)('the same rule holds for %s', (name, key, weak, safe) => {
  const broker = `default.replication.factor=3\n${key}=${String(weak)}`;
  const streams = `spring.kafka.streams.properties.topic.${key}=${String(safe)}`;
  expect(valuesOf(name, broker, streams)).toEqual([weak, safe]);
});
