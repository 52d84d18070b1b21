import { describe, expect, test } from 'vitest';
import { findSettings } from './findings';
import { resolveSettings, type Choices } from './read-settings';

const readSettingsText = (text: string, choices?: Choices) =>
  resolveSettings(findSettings(text), choices);

/** Only the settings that were read from the text. */
function read(text: string) {
  const { settings, origins } = readSettingsText(text);
  const names = Object.entries(origins).flatMap(([name, { kind }]) =>
    kind === 'read' ? name : [],
  );
  return Object.fromEntries(Object.entries(settings).filter(([name]) => names.includes(name)));
}

const messagesOf = (text: string) =>
  readSettingsText(`${text}\ndefault.replication.factor=3`).problems.map(
    ({ severity, message }) => `${severity}: ${message}`,
  );

const COMPOSE = `
x-common: &common
  KAFKA_PROCESS_ROLES: 'broker,controller'
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  KAFKA_MIN_INSYNC_REPLICAS: "2" # for durability
services:
  one:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      <<: *common
      KAFKA_BROKER_RACK: east
  two:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      <<: *common
      KAFKA_BROKER_RACK: west
  ui:
    image: provectuslabs/kafka-ui:0.7.2
`;

const STRIMZI = `
kind: KafkaNodePool
spec:
  replicas: 5
  roles:
  - controller
  - broker
---
kind: KafkaTopic
spec:
  partitions: 12
  replicas: 4
  config:
    min.insync.replicas: 3
---
kind: Kafka
spec:
  kafka:
    version: 4.0.0
    replicas: 6
    rack:
      topologyKey: topology.kubernetes.io/zone
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
`;

describe('forms', () => {
  test.each([
    ['properties', '#min.insync.replicas=3\r\n min.insync.replicas = 2 \r\n', { minIsr: 2 }],
    ['properties without a separator', 'min.insync.replicas\t2', { minIsr: 2 }],
    ['a continued line', 'min.insync.replicas=\\\n  2', { minIsr: 2 }],
    ['a producer', 'acks=-1\nenable.idempotence=FALSE', { acks: 'all', idempotence: false }],
    ['Spring', 'spring.kafka.producer.acks=1', { acks: '1' }],
    ['Java', 'props.put(ProducerConfig.ACKS_CONFIG, "0");', { acks: '0' }],
    ['JSON', '{"acks":"1","min.insync.replicas":2}', { acks: '1', minIsr: 2 }],
    ['a sentence', 'We run min.insync.replicas=2 and acks=all.', { acks: 'all', minIsr: 2 }],
    ['a fallback', 'KAFKA_MIN_INSYNC_REPLICAS: ${MIN_ISR:-1}', { minIsr: 1 }],
    [
      'docker run',
      'docker run -e KAFKA_PROCESS_ROLES=broker,controller -e KAFKA_MIN_INSYNC_REPLICAS=2 apache/kafka:4.1.0',
      { kafka: '4.1', mode: 'kraft', controllers: 'combined', minIsr: 2 },
    ],
    [
      'kafka-topics --create',
      'kafka-topics.sh --create --topic t --replication-factor 3 \\\n --config min.insync.replicas=2',
      { replicas: 3, minIsr: 2 },
    ],
    [
      'Compose',
      COMPOSE,
      { kafka: '3.6', replicas: 3, zones: 2, mode: 'kraft', controllers: 'combined', minIsr: 2 },
    ],
    [
      'Kubernetes',
      `kind: StatefulSet\nspec:\n  replicas: 5\n  env:\n  - name: KAFKA_MIN_INSYNC_REPLICAS\n    value: "2"\n  - value: "true"\n    name: KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE\n  - { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: '3' }`,
      { replicas: 3, minIsr: 2, unclean: true },
    ],
    [
      'Strimzi',
      STRIMZI,
      { kafka: '4.0', replicas: 4, mode: 'kraft', controllers: 'combined', voters: 5, minIsr: 3 },
    ],
    [
      'separate node pools',
      'kind: KafkaNodePool\nspec:\n  roles: [controller]\n---\nkind: KafkaNodePool\nspec:\n  roles:\n    - broker',
      { mode: 'kraft', controllers: 'dedicated' },
    ],
    [
      'Helm values',
      'image:\n  repository: bitnami/kafka\n  tag: 3.7.1-debian-12-r4\ndefaultReplicationFactor: 3\ncontroller:\n  replicaCount: 3\n  extraConfig: |\n    min.insync.replicas=2',
      { kafka: '3.7', replicas: 3, voters: 3, mode: 'kraft', controllers: 'combined', minIsr: 2 },
    ],
    [
      'a broker’s log',
      'k-1  | [2026-01-01 10:00:00,000] INFO KafkaConfig values: \nk-1  | \tbroker.rack = null\nk-1  | \tmin.insync.replicas = 2\nk-1  | \tprocess.roles = [broker, controller]\nk-1  | [2026-01-01 10:00:01,000] INFO Kafka version: 7.0.1-ccs (x)',
      { kafka: '3.0', mode: 'kraft', controllers: 'combined', minIsr: 2 },
    ],
    [
      'a producer’s log, whose version is not the broker’s',
      'INFO ProducerConfig values:\n\tacks = 1\nINFO Kafka version: 2.8.0',
      { acks: '1' },
    ],
    [
      'a describe header, beside an internal topic',
      'Topic:t\tPartitionCount:1\tReplicationFactor:3\tConfigs:min.insync.replicas=2,cleanup.policy=compact\nTopic: __consumer_offsets ReplicationFactor: 1 Configs: min.insync.replicas=1',
      { replicas: 3, minIsr: 2 },
    ],
    [
      'keys that only look alike',
      'transaction.state.log.min.isr=2\noffsets.commit.required.acks=1\noffsets.topic.replication.factor=3\nconfluent.metrics.reporter.producer.acks=1\nx.min.insync.replicas=3',
      {},
    ],
  ])('%s', (_name, text, expected) => {
    expect(read(text)).toEqual(expected);
    expect(messagesOf(text)).not.toContainEqual(expect.stringMatching(/^error/));
  });

  test.each([
    ['wurstmeister/kafka:2.13-2.8.1', '2.8'],
    ['quay.io/strimzi/kafka:0.45.0-kafka-3.9.0', '3.9'],
    ['confluentinc/cp-kafka:5.3.1', '2.3'],
    ['confluentinc/cp-server:8.0.0', '4.0'],
    ['apache/kafka:latest', undefined],
    ['debezium/kafka:2.5', undefined],
    ['kafka:9092', undefined],
  ])('the image %s', (image, version) => {
    expect(read(`image: ${image}`)['kafka']).toBe(version);
  });
});

describe('precedence', () => {
  const file = 'min.insync.replicas=1';
  const dynamic =
    'Default configs for brokers in the cluster are:\n  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}';
  const topic = 'Dynamic configs for topic t are:\n  min.insync.replicas=3 sensitive=false';

  test('a topic beats a dynamic value, which beats the file, in any order', () => {
    expect(read(`${dynamic}\n${file}`)).toEqual({ minIsr: 2 });
    expect(read(`${topic}\n${dynamic}\n${file}`)).toEqual({ minIsr: 3 });
    expect(messagesOf(`${file}\n${dynamic}\n${topic}`)).toEqual([]);
  });

  test('the last value in a file wins', () => {
    const text = `${file}\nmin.insync.replicas=2`;
    expect(read(text)).toEqual({ minIsr: 2 });
    expect(messagesOf(text)).toEqual([
      expect.stringContaining('1 on line 1, and then 2 on line 2'),
    ]);
  });

  test('brokers that disagree give the less safe value', () => {
    const text = `node.id=1\n${file}\nnode.id=2\nmin.insync.replicas=2`;
    expect(readSettingsText(text)).toMatchObject({
      settings: { minIsr: 1 },
      alternatives: { minIsr: [2] },
      origins: { minIsr: { reason: 'min.insync.replicas is 1 on line 2, but 2 on line 4.' } },
    });
  });

  test('a conflict between files names both', () => {
    const { origins } = resolveSettings([
      ...findSettings('min.insync.replicas=1', 'a.properties'),
      ...findSettings('min.insync.replicas=2', 'b.properties'),
    ]);
    expect(JSON.stringify(origins.minIsr)).toMatch(
      /line 1 of a.properties.*line 1 of b.properties/,
    );
  });
});

describe('what the text does not set', () => {
  test.each([
    ['3.0.0', { minIsr: 1, replicas: 1, zones: 1, acks: 'all', idempotence: true, unclean: false }],
    ['2.8.1', { unclean: false }],
    ['0.10.2.1', { kafka: '0.10', unclean: true }],
  ])('has the defaults of Kafka %s', (release, expected) => {
    const { settings, origins } = readSettingsText(`Kafka version: ${release}`);
    expect(settings).toMatchObject(expected);
    expect(origins.unclean.kind).toBe('uncertain');
    const withBroker = readSettingsText(`Kafka version: ${release}\nbroker.id=1`);
    expect(withBroker.origins.unclean).toEqual({ kind: 'default', of: 'Kafka' });
  });

  test('the number of zones is marked as uncertain when racks are on but not listed', () => {
    const { settings, origins } = readSettingsText(STRIMZI);
    expect([settings.zones, origins.zones.kind]).toEqual([3, 'uncertain']);
    expect(read('node.id=1\nbroker.rack=a\nnode.id=2\nbroker.rack=a')).toEqual({ zones: 1 });
  });
});

describe('problems', () => {
  test.each([
    ['min.insync.replicas=two', /^error: min.insync.replicas on line 1 must be a whole number/],
    ['min.insync.replicas=0', /^error: .* from 1 to/],
    ['min.insync.replicas=2.5', /^error: .* from 1 to/],
    ['min.insync.replicas=', /^error: .* from 1 to/],
    ['acks=2', /^error: acks on line 1 must be 0, 1, all or -1/],
    ['unclean.leader.election.enable=yes', /^error: .* true or false/],
    ['min.in.sync.replicas=2', /^warning: .* Kafka ignores it/],
    ['acks=1\nenable.idempotence=true', /^warning: A producer does not start/],
  ])('%s', (text, expected) => {
    expect(messagesOf(text)).toEqual([expect.stringMatching(expected)]);
  });

  test('a text without a setting is an error', () => {
    expect(readSettingsText('num.io.threads=8').problems).toMatchObject([
      { severity: 'error', setting: null },
    ]);
  });

  test('nothing but valid values of known keys is kept', () => {
    const text =
      'ssl.key.password=hunter2 acks=0\nmy.key=hunter2\nmin.insync.replicas=hunter2\nhunter2:\n  acks: 1';
    expect(JSON.stringify([findSettings(text), readSettingsText(text)])).not.toContain('hunter2');
    expect(read(text)).toEqual({ acks: '1' });
  });
});

test.each([
  ['acks=1', true],
  ['acks=1\nenable.idempotence=true', true],
  ['acks=1\nenable.idempotence=false', false],
])('after %j, a change to acks=all makes idempotence %s', (text, isOn) => {
  expect(readSettingsText(text, { given: { acks: 'all' } }).settings.idempotence).toBe(isOn);
});

describe('what would look safer than it is', () => {
  const CREATE =
    'kafka-topics.sh --create --topic t --replication-factor 3 --config min.insync.replicas=2';
  test.each([
    ['voters', 'process.roles=broker,controller\ndefault.replication.factor=2'],
    [
      'minIsr',
      `${CREATE}\nkafka-configs.sh --alter --entity-type topics --entity-name t --delete-config min.insync.replicas`,
    ],
    ['acks', 'const producer = kafka.producer()\nawait producer.send({ topic, acks, messages })'],
    ['acks', 'const producer = kafka.producer()\nawait producer.send({ topic, ...options })'],
    ['zones', 'acks=all'],
  ])('leaves %s uncertain', (name, text) => {
    expect(readSettingsText(text).alternatives).toHaveProperty(name);
  });

  test('a variable that the text sets elsewhere puts its fallback in doubt', () => {
    const text =
      'spring.kafka.producer.acks: ${MODE:all}\n---\nkind: ConfigMap\ndata:\n  MODE: "1"';
    expect(readSettingsText(text).alternatives.acks).toEqual(['1']);
  });

  test('a Quarkus channel does not inherit an application’s own key', () => {
    const text = 'kafka.producer.acks=all\nmp.messaging.outgoing.o.connector=smallrye-kafka';
    expect(readSettingsText(text).settings.acks).toBe('1');
  });

  test('storage that is not persistent gets a warning', () => {
    const pool = (type: string) =>
      readSettingsText(
        `kind: KafkaNodePool\nspec:\n  roles: [broker]\n  storage:\n    type: ${type}`,
      ).problems;
    expect(pool('ephemeral')[0]?.message).toContain('line 5 is not persistent');
    expect(pool('persistent-claim')).toEqual([]);
  });
});
