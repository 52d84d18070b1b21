import { describe, expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { filesOfSample } from '../testing/sample-files';
import { at, record, row } from '../testing/short-states';

const minIsrIn = (...lines: string[]) =>
  readEvidence([...lines, row(1, '1')].join('\n')).partitions[0]?.minIsr ?? null;

test.each([
  ['min.insync.replicas=3\nmin.insync.replicas = 2\n# min.insync.replicas=4', 'static'],
  ['kafka-1  | \tmin.insync.replicas = 2', 'static'],
  ['      KAFKA_MIN_INSYNC_REPLICAS: "2"', 'static'],
  ['KAFKA_MIN_INSYNC_REPLICAS: ${MIN_ISR:-2}', 'static'],
  ['{"retention.ms": "5", "min.insync.replicas": "2"}', 'static'],
  ['{"name":"KAFKA_MIN_INSYNC_REPLICAS","value":"2"}', 'static'],
  ['conf/server.properties:12:min.insync.replicas=2', 'static'],
  ['kafka-topics --create --config min.insync.replicas=2 --topic t', 'topic'],
  ['kafka-configs --alter --entity-default --add-config a=b,min.insync.replicas=2', 'dynamic'],
  ['  - KAFKA_CFG_MIN_INSYNC_REPLICAS=2', 'static'],
  ['  - name: KAFKA_MIN_INSYNC_REPLICAS\n    value: "2"', 'static'],
  ['    min.insync.replicas: 2 # for durability', 'static'],
  [
    'All configs for topic t are:\n  min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}',
    'topic',
  ],
  [
    'Default configs for brokers in the cluster are:\n  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=2}\nmin.insync.replicas=1',
    'dynamic',
  ],
  ['Topic:t PartitionCount:1 ReplicationFactor:3 Configs:a=b,min.insync.replicas=2', 'topic'],
  ["Configs for topic 't' are min.insync.replicas=2", 'topic'],
  ['Updating topic t with new configuration : min.insync.replicas -> 2,a -> b', 'topic'],
  [
    record(1, 'CONFIG', {
      resourceType: 4,
      resourceName: '',
      name: 'min.insync.replicas',
      value: '2',
    }),
    'dynamic',
  ],
  ['Number of insync replicas for partition t-0 is [1], below required minimum [2]', 'enforced'],
])('reads the minimum ISR in %s', (text, source) => {
  const certain = (source === 'topic' && !text.includes('--create')) || source === 'enforced';
  expect(minIsrIn(text)).toMatchObject({ value: 2, source, certain });
});

test.each([
  '#min.insync.replicas=2',
  '  # - KAFKA_MIN_INSYNC_REPLICAS=2',
  'Should I set min.insync.replicas=2',
  'kafka-topics --create --topic other --config min.insync.replicas=2',
  'my.min.insync.replicas=2',
  'min.insync.replicas=${MIN_ISR}',
  'transaction.state.log.min.isr=2',
  'Topic: other PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2',
  '  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2}',
])('finds no minimum ISR of the topic in %s', (text) => {
  expect(minIsrIn(text)).toBeNull();
});

const resource = (name: string, value: number) =>
  `---\nkind: KafkaTopic\nmetadata:\n  name: ${name}\nspec:\n  config:\n    min.insync.replicas: ${value}\n`;

test.each([
  [resource('t', 2) + resource('other', 1), 2],
  [resource('other', 2), undefined],
  [
    'x-a: &a\n  KAFKA_MIN_INSYNC_REPLICAS: 2\nservices:\n  k:\n    image: apache/kafka:3.9.0\n    environment: *a\n  app:\n    image: app\n    environment:\n      KAFKA_MIN_INSYNC_REPLICAS: 1',
    2,
  ],
  [
    'services:\n  k:\n    image: bitnami/kafka:3.9.0\n    environment:\n      KAFKA_MIN_INSYNC_REPLICAS: 2',
    undefined,
  ],
])('a value has its scope in %s', (text, value) => {
  const files = [
    { name: 'a.yml', text },
    { name: 'b.txt', text: row(1, '1') },
  ];
  expect(readEvidence(files).partitions.map(({ minIsr }) => minIsr?.value)).toEqual([value]);
  expect(minIsrIn(text)?.value).toBe(value);
});

test('a value that changed is the latest one, and is not certain', () => {
  const update = (value: number) =>
    `Updating topic t with new configuration : min.insync.replicas -> ${value}`;
  expect(minIsrIn(at(9, update(3)), at(1, update(2)))).toMatchObject({ value: 3, certain: false });
});

test('a deleted topic setting no longer applies', () => {
  const config = { resourceType: 2, resourceName: 't', name: 'min.insync.replicas' };
  const [set, deleted] = ['2', null].map((value) => record(1, 'CONFIG', { ...config, value }));
  expect(minIsrIn(set ?? '', deleted ?? '')).toBeNull();
});

describe('a minimum that was removed from the topic', () => {
  const sets = (second: number, value: number | null) =>
    at(
      second,
      `Replayed ConfigRecord for ConfigResource(type=TOPIC, name='t') which set configuration min.insync.replicas to ${value}`,
    );
  const updates = (second: number, list: string) =>
    at(second, `Updating topic t with new configuration : ${list}`);
  const header = (minute: number, configs: string) =>
    `2025-03-04 10:${minute}:00\nTopic: t\tTopicId: ${'a'.repeat(22)}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: ${configs}`;
  const enforced = at(
    1,
    'Number of insync replicas for partition t-0 is [1], below required minimum [2]',
  );

  test.each([
    ['a record sets it to null', [sets(1, 1), sets(2, null)], undefined],
    ['that record follows a rejected write', [enforced, sets(2, null)], undefined],
    [
      'that record follows an output',
      [header(10, 'min.insync.replicas=3'), sets(2, null)],
      undefined,
    ],
    ['a broker lists the other settings', [sets(1, 3), updates(2, 'retention.ms -> 5')], undefined],
    ['a later header lacks it', [sets(1, 3), header(20, 'retention.ms=5')], undefined],
    [
      'a later header has an inherited one',
      [sets(1, 3), sets(2, null), header(20, 'min.insync.replicas=2')],
      2,
    ],
    ['it is set again', [sets(1, 3), sets(2, null), sets(3, 3)], 3],
    ['only an earlier header lacks it', [header(10, ''), sets(1, 3)], 3],
    [
      'a later header omits only the default',
      [header(10, 'min.insync.replicas=1'), header(20, '')],
      1,
    ],
    ['an inherited one was applied', [enforced, updates(2, ''), header(20, '')], 2],
  ])('if %s, in any order of the files', (_, texts, value) => {
    const files = [...texts, row(1, '1')].map((text, index) => ({
      name: `${index}`,
      text: `${text}\n`,
    }));
    for (const input of [files, files.toReversed()])
      expect(readEvidence(input).partitions.map(({ minIsr }) => minIsr?.value)).toEqual([value]);
  });
});

test('the topic’s value beats what the recorded brokers print, and the controller’s lag time is ignored', () => {
  const { partitions, settings, mode } = readEvidence(filesOfSample('clusters/lag-shrink'));
  expect(partitions[0]?.minIsr).toMatchObject({ value: 2, certain: true });
  expect(settings).toMatchObject({
    minIsr: { value: 1, certain: false },
    lagTimeMs: { value: 3000, certain: true },
    version: { value: '4.4.0' },
  });
  expect(mode).toBe('kraft');
});

test('keeps nothing of the other settings', () => {
  const text = [
    'ssl.key.password=hunter2',
    'Topic: t PartitionCount: 1 ReplicationFactor: 3 Configs: secret=hunter2,min.insync.replicas=2',
    'Updating cluster configuration : ssl.key.password -> hunter2,unclean.leader.election.enable -> true',
    record(1, 'CONFIG', { resourceType: 4, resourceName: '1', name: 'password', value: 'hunter2' }),
    row(1, '1'),
  ].join('\n');
  const evidence = readEvidence(text);
  expect(evidence.settings.uncleanElection?.value).toBe(true);
  expect(JSON.stringify(evidence)).not.toContain('hunter2');
});
