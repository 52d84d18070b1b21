import { describe, expect, test } from 'vitest';
import type { SettingName } from '../settings';
import { findSettings } from './findings';
import { resolveSettings, type Choices } from './read-settings';

const read = (text: string, choices?: Choices) => resolveSettings(findSettings(text), choices);

/** `minIsr=1|2` stands for an assumed 1 with the alternative 2. */
function expectInForce(expected: string, text: string, choices?: Choices): void {
  const { settings, alternatives, problems } = read(text, choices);
  const names = expected.split(' ').map((pair) => pair.split('=')[0] as SettingName);
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(
    names
      .map((name) => `${name}=${[settings[name], ...(alternatives[name] ?? [])].join('|')}`)
      .join(' '),
  ).toBe(expected);
}

const service = (name: string, image: string, ...variables: string[]) =>
  `  ${name}:\n    image: ${image}\n    environment:\n${variables.map((each) => `      - ${each}\n`).join('')}`;
const compose = (image: string, ...variables: string[]) =>
  `services:\n${service('k', image, ...variables)}`;
const msk = (body: string) => `resource "aws_msk_cluster" "a" {\n${body}\n}`;
const MSK_CONFIGURATION =
  'resource "aws_msk_configuration" "c" {\n  server_properties = <<E\nunclean.leader.election.enable=false\nE\n}\n';
const APACHE = 'apache/kafka:3.9.0';
const MINIMUM = 'KAFKA_MIN_INSYNC_REPLICAS=2';
const BROKER = 'default.replication.factor=3\nmin.insync.replicas=2\n';
const SPLIT = `process.roles=broker\n${BROKER}process.roles=controller\n`;

test('Bitnami’s values with a block of Confluent’s chart leave the settings open', () => {
  expectInForce(
    'minIsr=1|2 controllers=dedicated|combined',
    'image:\n  repository: bitnami/kafka\n  tag: 3.6.1\nbroker:\n  replicaCount: 3\nconfigurationOverrides:\n  min.insync.replicas: 2',
  );
});

test('a key of Kafka 0.8 leaves open whether unclean election is on by default', () => {
  expectInForce('unclean=true|false', 'zookeeper.connect=z:2181\nreplica.lag.max.messages=4000');
});

describe('producers', () => {
  test.each([
    ['acks=all|1', 'val defaults = mapOf("acks" to "all")\nKafkaProducer(merged(given, defaults))'],
    ['acks=all|1 idempotence=true|false', BROKER],
    ['idempotence=true|false', 'spring.kafka.producer.acks=all'],
    ['acks=1|all', 'spring.cloud.stream.kafka.binder.acks=all'],
    ['acks=1|all', 'spring.cloud.stream.bindings.a-out-0.producer.acks=all'],
    ['acks=1|all', 'spring.cloud.stream.bindings.a-out-0.producer.configuration.acks=all'],
    ['acks=all', 'spring.cloud.stream.kafka.default.producer.configuration.acks=all'],
    [
      'acks=0',
      'spring.kafka.producer.acks=0\nspring.cloud.stream.bindings.a-out-0.producer.acks=1',
    ],
    ['acks=1|all', 'mp.messaging.outgoing.a.producer.acks=all'],
    ['acks=all|1', 'if (a) {\n  try {\n\n    props.put("acks", "all");\n  }\n}'],
    ['acks=all', 'if (a) {\n  b();\n}\ntry {\n  props.put("acks", "all");\n}'],
    [
      'idempotence=false',
      'kafka-clients:2.8.1\nspring.cloud.stream.kafka.binder.required-acks=all',
    ],
    ['idempotence=true', 'kafka-clients:3.7.0\nnew KafkaProducer<>(props);'],
    ['idempotence=false|true', "p = KafkaProducer(acks='all')"],
    ['acks=1', 'public Acks Acks { get; set; } = Acks.Leader;'],
    ['acks=all|1', 'var p = new KafkaProducer<>(props);'],
    [
      'acks=1',
      'implementation "org.apache.kafka:kafka-clients:2.8.1"\nnew KafkaProducer<>(props);',
    ],
    ['acks=all|1', 'props.put(ProducerConfig.ACKS_CONFIG, level);'],
    ['acks=1', 'props.put(ProducerConfig.ACKS_CONFIG,\n    "1"); // acks=all\n/*\nacks=0\n*/'],
    ['acks=0', 'props[ProducerConfig.ACKS_CONFIG] = "0"'],
    ['acks=1', 'mapOf(ProducerConfig.ACKS_CONFIG to "1")'],
    ['acks=1', 'a.put("acks", "1");\nb.put("acks", "all");'],
    ['acks=all', 'spring.kafka.producer.acks=all\nspring.kafka.properties.acks=1'],
    ['acks=0', 'spring.kafka.producer.properties[acks]=0'],
    ['acks=all|1', 'spring.kafka.acks=all'],
    ['acks=all|1', 'spring.kafka.producer.acks=${ACKS:-1}'],
    ['acks=1', compose('shop:1', 'SPRING_KAFKA_PRODUCER_ACKS=1')],
    ['acks=1', compose('shop:1', 'KAFKA_ACKS=${ACKS:-1}')],
    ['acks=all|1', compose(APACHE, 'KAFKA_ACKS=all')],
    ['acks=1', 'spring.cloud.stream.kafka.binder.brokers=a'],
    ['acks=all', 'spring.cloud.stream.kafka.binder.brokers=a\nspring.kafka.producer.acks=all'],
    ['acks=all', 'spring.cloud.stream.kafka.bindings.a-out-0.producer.configuration.acks=all'],
    ['acks=1', 'mp.messaging.outgoing.a.acks=all\nmp.messaging.outgoing.b.topic=b'],
    [
      'acks=all',
      'mp.messaging.outgoing.a.connector=smallrye-kafka\nmp.messaging.outgoing.a.acks=all',
    ],
    ['acks=1', '%dev.mp.messaging.outgoing.a.acks=all'],
    ['acks=all|1', `${BROKER}spring.cloud.stream.bindings.a-in-0.destination=a`],
    [
      'acks=all idempotence=true|false',
      'import io.confluent.kafka.A;\np.put(ProducerConfig.ACKS_CONFIG, "all");',
    ],
    ['acks=1', 'to("kafka:a?brokers=b&requestRequiredAcks=1");'],
    ['acks=1', '<entry key="acks" value="1"/>'],
    ['acks=1', 'output.kafka:\n  hosts: ["a:9092"]'],
    ['acks=all idempotence=false', 'output.kafka:\n  required_acks: -1'],
    [
      'acks=all idempotence=true',
      'c := sarama.NewConfig()\nc.Producer.RequiredAcks = sarama.WaitForAll\nc.Producer.Idempotent = true',
    ],
    ['acks=1', 'a := sarama.NewConfig()\nb := sarama.NewConfig()\nb.Producer.RequiredAcks = -1'],
    [
      'acks=all|1',
      'c := sarama.NewConfig()\nif durable {\n\tc.Producer.RequiredAcks = sarama.WaitForAll\n}',
    ],
    ['acks=all', "if __name__ == '__main__':\n  p = KafkaProducer(acks='all')"],
    [
      'acks=all|1',
      "import confluent_kafka\nconf = {'bootstrap.servers': 'a'}\nconf.update(load())\np = Producer(conf)",
    ],
    ['acks=all|1', 'props.put("acks", "all");\nprops.putAll(more);'],
    ['acks=all', 'props.putAll(more);\nprops.put("acks", "all");'],
    ['acks=all|1', 'a = AIOKafkaProducer(client_id="a")\nb = AIOKafkaProducer(acks="all")'],
    ['acks=all', 'b = AIOKafkaProducer(acks="all")'],
    ['acks=all|1', 'spring.kafka.producer.acks=${ACKS:all}'],
    ['acks=all|1', 'p.put("acks", "all");\np.load(file);'],
    ['acks=all|1', 'p.put("acks", "all");\nmore.forEach(p::put);'],
    ['acks=all', 'p.put("acks", "all");\norders.update(row);'],
    ['acks=1', 'kind: Kafka\nspec:\n  kafka:\n    version: 3.9.0\nacks=1'],
    ['acks=1', 'p, err := sarama.NewSyncProducer(seeds, nil)'],
    ['acks=0', 'w := &kafka.Writer{\n\tTopic: "a",\n}'],
    ['acks=1', 'w := &kafka.Writer{\n\tRequiredAcks: kafka.RequireOne,\n}'],
    ['acks=all', 'w := kafka.NewWriter(kafka.WriterConfig{Topic: "a"})'],
    ['acks=1', 'kgo.NewClient(kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite())'],
    ['acks=0', 'rd_kafka_conf_set(conf, "request.required.acks", "0", e, 9);'],
    [
      'acks=all idempotence=false',
      "from confluent_kafka import Producer\np = Producer({'client.id': 'a'})",
    ],
    ['acks=all|1', 'from confluent_kafka import Producer\np = Producer(load_config(path))'],
    ['acks=0', 'const producer = kafka.producer()\nawait producer.send({ topic, acks: 0 })'],
    ['acks=1|all', "p = KafkaProducer(bootstrap_servers='a')"],
    ['acks=all|1', "p = KafkaProducer(acks='all' if safe else 0)"],
    ['acks=1', 'kafka-console-producer --topic a --producer-property acks=1'],
    ['acks=all|1', 'acks=all\nwriter.acks.mode=fast'],
    ['acks=1', 'client.id=a\nacks=1\n\nclient.id=b\nacks=all'],
  ])('%s in %j', (expected, text) => {
    expectInForce(expected, text);
  });
});

describe('brokers and controllers', () => {
  test.each([
    ['kafka=4.4|3.6 elr=true|false controllers=dedicated|combined zones=1', BROKER],
    ['kafka=3.9|3.6 elr=false controllers=dedicated', `${BROKER}zookeeper.connect=a:2181`],
    [
      'kafka=4.1 elr=false',
      'kind: Kafka\nspec:\n  kafka:\n    version: 4.1.0\n    metadataVersion: 3.9-IV0',
    ],
    ['unclean=false', SPLIT],
    ['minIsr=2|1 unclean=false|true', `process.roles=broker\n${BROKER}`],
    ['unclean=true|false', `${SPLIT}unclean.leader.election.enable=true`],
    ['minIsr=1', compose(APACHE, 'KAFKA_CFG_MIN_INSYNC_REPLICAS=2')],
    [
      'replicas=3 minIsr=1',
      compose('bitnami/kafka:3.6', 'KAFKA_DEFAULT_REPLICATION_FACTOR=3', MINIMUM),
    ],
    ['minIsr=1', `docker run -e ${MINIMUM} \\\n bitnami/kafka:3.6`],
    ['minIsr=1|2', `docker run -e ${MINIMUM} ${APACHE}\ndocker run ${APACHE}`],
    ['minIsr=1|2', compose(APACHE, 'KAFKA_NODE_ID=1') + service('app', 'shop:1', MINIMUM)],
    ['minIsr=1|2', compose(APACHE, 'KAFKA_MIN_INSYNC_REPLICAS=${MINIMUM}')],
    ['minIsr=1|2', compose(APACHE, 'KAFKA_MIN_INSYNC_REPLICAS')],
    ['unclean=false|true', `${compose(APACHE, MINIMUM)}    env_file: kafka.env`],
    [
      'minIsr=2 replicas=2',
      `${compose(APACHE, MINIMUM)}  init:\n    image: ${APACHE}\n    command: [kafka-topics, --create, --topic, a, --replication-factor, '2']`,
    ],
    ['replicas=1', compose(APACHE, 'KAFKA_CREATE_TOPICS=a:1:3')],
    ['replicas=2', compose('wurstmeister/kafka', 'KAFKA_CREATE_TOPICS=a:1:3,b:1:2:compact')],
    ['replicas=1|3', 'broker.id=1\nreplication.factor=3'],
    ['replicas=1', 'min.insync.replicas: 1\nloki:\n  replication_factor: 3'],
    ['minIsr=1|2', 'min.insync.replicas: {{ .Values.minIsr }}'],
    ['minIsr=1|2', '- name: KAFKA_MIN_INSYNC_REPLICAS\n  valueFrom:'],
    ['minIsr=2', 'minimum: 2\nkafka_min_insync_replicas: "{{ minimum }}"'],
    ['minIsr=2', 'variable "kafka_min_insync_replicas" {\n  type = number\n  default = 2\n}'],
    ['minIsr=1|2', 'dev:\n  min.insync.replicas: 1\nprod:\n  min.insync.replicas: 2'],
    ['minIsr=1|2', '[{"min.insync.replicas": 1}, {"min.insync.replicas": 2}]'],
    [
      'minIsr=1|2',
      'a/server.properties:min.insync.replicas=1\nb/server.properties:min.insync.replicas=2',
    ],
    [
      'minIsr=1|2',
      '{% if small %}\nmin.insync.replicas=1\n{% else %}\nmin.insync.replicas=2\n{% endif %}',
    ],
    [
      'minIsr=2',
      `kind: ConfigMap\ndata:\n  server.properties: |\n    min.insync.replicas=2\n---\n${compose(APACHE, 'A=b')}    volumes: [./server.properties:/a]`,
    ],
    [
      'zones=2 replicas=2 minIsr=1 unclean=true',
      msk('  client_subnets = [\n    aws_subnet.a.id,\n    aws_subnet.b.id,\n  ]'),
    ],
    ['minIsr=2', '* **min.insync.replicas**: 2'],
    [
      'unclean=false|true',
      `${BROKER}<unclean.leader.election.enable>true</unclean.leader.election.enable>`,
    ],
    ['unclean=false|true', 'ssl.key.password=a, unclean.leader.election.enable=true'],
    ['kafka=3.5 minIsr=2', 'shop_kafka_version: 3.5.1\nshop_kafka_min_insync_replicas: 2'],
    ['minIsr=1|2', `==> a.properties <==\n${BROKER}==> b.properties <==\nlog.dirs=/a`],
    ['minIsr=2', compose(APACHE, MINIMUM).replace('    image', '\timage')],
    [
      'replicas=1',
      `${compose(APACHE, MINIMUM)}  b:\n    image: store\n    command: run --replication-factor 5`,
    ],
    [
      'replicas=3',
      'defaultReplicationFactor: 3\nprovisioning:\n  replicationFactor: 1\n  topics: []',
    ],
    [
      'minIsr=1',
      msk('  configuration_info {}\n  server_properties = "a=b\\nmin.insync.replicas=1"'),
    ],
    ['unclean=true|false', msk('  kafka_version = "3.6.0"\n  server_properties = file("a.txt")')],
    ['minIsr=1|2', `${compose(APACHE, MINIMUM)}    command: kafka-server-start.sh a`],
    [
      'minIsr=1|2',
      `${compose(APACHE, MINIMUM)}    command: kafka-server-start.sh a --override min.insync.replicas=$$KAFKA_MIN_INSYNC_REPLICAS`,
    ],
    ['unclean=true|false', MSK_CONFIGURATION + msk('')],
    [
      'unclean=false',
      MSK_CONFIGURATION + msk('  configuration_info {\n    arn = aws_msk_configuration.c.arn\n  }'),
    ],
    ['minIsr=2|1', compose(APACHE, 'KAFKA_MIN_INSYNC_REPLICAS=${MINIMUM:-2}')],
    ['zones=3', msk('  client_subnets = [a.b[0].id, a.b[1].id, a.b[2].id]')],
    [
      'kafka=3.7 zones=3|2 minIsr=2|1',
      msk('  kafka_version = "3.7.x"\n  client_subnets = var.subnets'),
    ],
    ['unclean=false|true', msk('  storage_mode = "TIERED"')],
    ['unclean=false|true', msk('  storage_mode = var.mode')],
    [
      'kafka=3.6 zones=2 unclean=true',
      'Type: AWS::MSK::Cluster\nProperties:\n  KafkaVersion: 3.6.0\n  BrokerNodeGroupInfo:\n    ClientSubnets: [!Ref A, !Ref B]',
    ],
    ['unclean=true|false', 'bootstrap.servers=b-1.a.kafka.eu-west-1.amazonaws.com:9092\nacks=all'],
  ])('%s in %j', (expected, text) => {
    expectInForce(expected, text);
  });
});

describe('topics', () => {
  test.each([
    [
      'replicas=2 minIsr=1|2',
      'topics:\n- name: a\n  replicationFactor: 3\n  config:\n    min.insync.replicas: 2\n- name: b\n  replicationFactor: 2',
    ],
    [
      'replicas=3 minIsr=1',
      `${BROKER}resource "kafka_topic" "a" {\n  name = "a"\n  replication_factor = 3\n  config = {\n    "min.insync.replicas" = "1"\n  }\n}`,
    ],
    [
      'replicas=2 minIsr=2',
      'TopicBuilder.name("a")\n  .replicas(2)\n  .config(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "2").build();',
    ],
    [
      'replicas=3',
      'defaultReplicationFactor: 3\nprovisioning:\n  enabled: false\n  topics:\n  - name: a',
    ],
    ['replicas=1', 'defaultReplicationFactor: 3\nprovisioning:\n  topics:\n  - name: a'],
    [
      'replicas=2',
      'provisioning:\n  replicationFactor: 2\n  topics:\n  - name: a\n  - name: b\n    replicationFactor: 3',
    ],
    [
      'replicas=1',
      `${BROKER}public class A {\n  NewTopic a() {\n    return TopicBuilder\n      .name("a")\n      .replicas(1)\n      .build();`,
    ],
    ['replicas=3|1', `${BROKER}class A {\n  var b = TopicBuilder.name("a");\n  b.replicas(1);`],
    ['replicas=3|1', `${BROKER}class A {\n  var b = TopicBuilder.name("a"); b.replicas(1);`],
    ['replicas=3|1', `${BROKER}class A {\n  builder.replicas(count);`],
    ['replicas=3|1', `${BROKER}admin.CreateTopics(ctx, n, rf, nil, "a")`],
    ['replicas=1', `${BROKER}admin.create_topics([NewTopic('a', 3, 3), NewTopic('b', 3, 1)])`],
    [
      'replicas=1',
      `${BROKER}List.of(new NewTopic(A, 3, (short) 1), new NewTopic(B, 3, (short) 3));`,
    ],
    ['replicas=1', `${BROKER}t = NewTopic('a', 3, 1)\nif prod:\n  t = NewTopic('a', 3, 3)`],
    ['replicas=1|3', `${BROKER}TopicBuilder.name("a")\n  .assignReplicas(0, List.of(1)).build();`],
    ['replicas=1|3', `${BROKER}topics.add(new NewTopic("a", assignment));`],
    ['replicas=1|3', `${BROKER}t = NewTopic('a', -1, -1, replica_assignments={0: [1]})`],
    ['replicas=1|3 minIsr=1|2', `${BROKER}topics = [NewTopic(**spec) for spec in specs]`],
    ['replicas=3 minIsr=1|2', `${BROKER}TopicBuilder.name("a").replicas(3).configs(all).build();`],
    ['replicas=2 minIsr=1|2', `${BROKER}var t = new NewTopic("a", 3, (short) 2);\nt.configs(all);`],
    [
      'replicas=2 minIsr=1',
      `${BROKER}func main() {\n  conn.CreateTopics(kafka.TopicConfig{\n    Topic: "a",\n    ReplicationFactor: 2,\n    ConfigEntries: []kafka.ConfigEntry{{\n      ConfigName: "min.insync.replicas",\n      ConfigValue: "1",\n    }},\n  })\n}`,
    ],
    ['replicas=1|3', `${BROKER}await admin.createTopics({ topics: loadTopics() });`],
    ['replicas=1|3', 'default.replication.factor=1\nclass A {\n  deployment.replicas(3);'],
    ['replicas=1|3', 'default.replication.factor=1\nadmin.CreateTopic(ctx, name, 3, 2)'],
    [
      'replicas=1 minIsr=2',
      `resource "aws_msk_configuration" "c" {\n  name = "c"\n  server_properties = <<E\nnum.partitions=3\nmin.insync.replicas=2\nE\n}\nnew NewTopic("a", 6, (short) 1);`,
    ],
    ['replicas=1', `${BROKER}return new NewTopic(\n  NAME,\n  3,\n  (short) 1);`],
    ['replicas=2', `${BROKER}t = NewTopic(\n  name="a",\n  replication_factor=2,\n)`],
    ['replicas=1', `${BROKER}admin.CreateTopics(ctx, 3, 1, nil, "a")`],
    ['replicas=1', `${BROKER}NewTopic::new("a", 3, TopicReplication::Fixed(1));`],
    ['zones=3|2', `kafka_instance_type = "kafka.m5.xlarge"\nkafka_min_insync_replicas = 2`],
    ['replicas=2', `${BROKER}new NewTopic("a", 6, (short) 2);`],
    ['minIsr=2|1', `${BROKER}Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs:`],
    [
      'replicas=2',
      'const t = {\n  topic: name,\n  num_partitions: 1,\n  replication_factor: 2\n};',
    ],
    [
      'replicas=2',
      'Topic: a PartitionCount: 2 ReplicationFactor: 3\nTopic: a Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1',
    ],
    [
      'minIsr=1',
      `${BROKER}kafka-configs --alter --entity-type topics --entity-name a \\\n --add-config min.insync.replicas=1`,
    ],
    [
      'minIsr=1',
      'broker.id=1\nDynamic configs for topic a are:\n  min.insync.replicas=2 sensitive=false\nDynamic configs for topic b are:',
    ],
  ])('%s in %j', (expected, text) => {
    expectInForce(expected, text);
  });
});

describe('choices', () => {
  test('what depends on an answer is worked out again', () => {
    expectInForce('minIsr=1|2', SPLIT);
    expectInForce('minIsr=2 elr=false', SPLIT, { given: { kafka: '3.9' } });
    expectInForce('minIsr=2', SPLIT, { given: { elr: false } });
    expectInForce('minIsr=1', SPLIT, { given: { kafka: '4.1', elr: true } });
    expectInForce('unclean=true', BROKER, { given: { kafka: '0.10' } });
    expectInForce('minIsr=2', 'min.insync.replicas=two', { given: { minIsr: 2 } });
  });

  test('the least safe topic and producer come first, and others can be chosen', () => {
    const text =
      'Topic: a ReplicationFactor: 3\nTopic: b ReplicationFactor: 2\nmp.messaging.outgoing.c.acks=all\nmp.messaging.outgoing.d.acks=0';
    expect(read(text)).toMatchObject({
      topics: { names: ['b', 'a'], chosen: 'b' },
      producers: { names: ['d', 'c'], chosen: 'd' },
    });
    expectInForce('replicas=3 acks=all', text, { topic: 'a', producer: 'c' });
    expect(read(text, { topic: 'c' }).problems).toMatchObject([{ severity: 'error' }]);
  });
});

test('skipped keys are listed by name, the similar ones first, without any piece of a secret', () => {
  const text = 'log.dirs=/hunter\nsasl.jaas.config=a \\\n hunter.two=b\nhunterTwo9==\nmin.isr=2';
  expect(read(text).skipped).toEqual(['min.isr', 'log.dirs', 'sasl.jaas.config']);
  expect(JSON.stringify(findSettings(text))).not.toContain('hunter');
});

test('a pod with only an emptyDir has no persistent storage', () => {
  const pod = `kind: Pod\nspec:\n  containers:\n  - image: ${APACHE}\n  volumes:\n  - emptyDir: {}\n`;
  expect(read(pod).alternatives.isEphemeral).toBe(true);
  expect(read(`${pod}  - persistentVolumeClaim: {}`).alternatives.isEphemeral).toBeUndefined();
});

test.each([
  ['/var/lib/kafka/data', true],
  ['/run', undefined],
])('a tmpfs at %s: ephemeral is %s', (path, expected) => {
  for (const mount of [`tmpfs: ${path}`, `volumes: [{ type: tmpfs, target: ${path} }]`])
    expect(read(`${compose(APACHE, MINIMUM)}    ${mount}`).alternatives.isEphemeral).toBe(expected);
});

test('aliases that multiply are refused', () => {
  const levels = Array.from({ length: 30 }, (_, n) => `a${n + 1}: &a${n + 1} [*a${n}, *a${n}]`);
  const text = [`a0: &a0 ${'x'.repeat(5000)}`, ...levels, 'acks: all'].join('\n');
  expect(read(text).problems).toMatchObject([{ severity: 'error', setting: null }]);
});

test('says that a managed cluster does not use the configuration beside it', () => {
  expect(read(MSK_CONFIGURATION + msk('')).problems.map(({ message }) => message)).toContain(
    'The cluster on line 6 refers to no configuration (configuration_info), so Amazon MSK’s defaults apply.',
  );
});

const TOPIC_RESOURCE =
  'apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: a\nspec:\n  replicas: 1\n';
const KAFKA_RESOURCE =
  'apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec:\n  kafka:\n    config:\n      default.replication.factor: 3\n';
const SARAMA = 'package main\nfunc main() {\n\tc := sarama.NewConfig()\n}\n';
const NODE = 'process.roles=broker\nnum.partitions=6\nunclean.leader.election.enable=false\n';
const spring = (acks: string) => `spring:\n  kafka:\n    producer:\n      acks: ${acks}\n`;

test.each([
  ['replicas=1', TOPIC_RESOURCE, KAFKA_RESOURCE],
  ['replicas=1 acks=1', TOPIC_RESOURCE, spring('1')],
  ['replicas=1', TOPIC_RESOURCE, msk('  client_subnets = [a, b, c]') + '\n'],
  ['acks=1', spring('1'), spring('all')],
  ['acks=0', KAFKA_RESOURCE, 'class A {\n  void a() {\n    p.put("acks", "0");\n  }\n}\n'],
  ['acks=1', SARAMA, 'from aiokafka import A\np = AIOKafkaProducer(acks="all")\n'],
  ['unclean=false|true', NODE, 'send({\ntopic: "a",\n})\n'],
  ['minIsr=1|2', compose(APACHE, 'KAFKA_NODE_ID=1'), compose(APACHE, MINIMUM)],
])('documents that are pasted without a separator give %s in either order', (expected, a, b) => {
  expectInForce(expected, a + b);
  expectInForce(expected, b + a);
});

test('reads a Terraform variable with “custom” in its name', () => {
  expectInForce('replicas=2', 'kafka_custom_config_default_replication_factor = 2');
});

test('spaces around an equals sign do not end a properties file', () => {
  expectInForce('minIsr=2', 'broker.id=1\nlisteners = PLAINTEXT://:9092\nmin.insync.replicas=2');
});

describe('sections of a document', () => {
  const VALUES = 'kafka:\n  config:\n    default.replication.factor: 2\n';
  const CLUSTER = 'kind: KafkaCluster\nspec:\n  readOnlyConfig: default.replication.factor=2\n';
  const nested = (path: string, line: string) =>
    [...path.split('/').map((step) => `${step}:`), line]
      .map((text, depth) => `${'  '.repeat(depth)}${text}\n`)
      .join('');

  test.each([
    'cruiseControl',
    'cruiseControlConfig/clusterConfig',
    'cp-schema-registry/configurationOverrides',
    'kminion/config/endToEnd',
    'monitoring/kafka-ui',
    'loki/ingester',
    'pulsar/broker',
    'schemaRegistry/kafkastore',
  ])('no key under %s counts or raises a doubt', (section) => {
    for (const line of [
      'min.insync.replicas: 2',
      'default.replication.factor: 1',
      'topicConfig: { partitions: 1, replicationFactor: 3 }',
      'sample.store.topic.replication.factor: 3',
    ]) {
      expectInForce('replicas=2 minIsr=1', VALUES + nested(section, line));
      expectInForce(
        'replicas=2 minIsr=1',
        CLUSTER + nested(section, line).replace(/^(?=.)/gm, '  '),
      );
    }
  });

  test.each(['auditor', 'auditor/clusterConfig', 'kafkaAuditor/config'])(
    'beside the brokers’ section, a key under %s only raises a doubt',
    (section) => {
      expectInForce('minIsr=1|2', VALUES + nested(section, 'min.insync.replicas: 2'));
      expectInForce('replicas=2|1', VALUES + nested(`${section}/topic`, 'replicationFactor: 3'));
    },
  );

  test.each([
    'config',
    'cp-kafka/configurationOverrides',
    'shop/kafka/east/replication',
    'nodePools/large/config',
    'spec/brokerConfigGroups/east/config',
    'spec/brokerConfigGroups/default/config',
    'all/vars/kafka_custom_properties',
    'Resources/Shop/Properties/ServerProperties',
  ])('a key under %s is the brokers’', (section) => {
    expectInForce('minIsr=2', VALUES + nested(section, 'min.insync.replicas: 2'));
  });

  const POOLS = 'pools:\n  a:\n    roles: [broker]\n  b:\n    roles: [broker, controller]\n';
  test.each([
    ['replicas=1 minIsr=1', 'apiVersion: kafka.banzaicloud.io/v1beta1\nkind: KafkaCluster'],
    ['minIsr=2', nested('shop/config', 'min.insync.replicas: 2')],
    ['replicas=1', VALUES + nested('topics/ksql', 'replicationFactor: 1')],
    ['replicas=1', VALUES + nested('shop/topic', '{ name: a, replicationFactor: 1 }')],
    ['acks=1', VALUES + nested('loki/kafka/producer', 'acks: 1')],
    ['controllers=dedicated', `${POOLS}    enabled: false`],
    ['controllers=dedicated', `Our values\n${POOLS}    enabled: false`],
    ['controllers=combined', `${POOLS}    enabled: true`],
    ['controllers=combined', `${POOLS}    enabled: false\n---\npools:\n  b:\n    enabled: true`],
    ['controllers=combined', `${POOLS}    metrics:\n      enabled: false`],
    ['zones=1', `${VALUES}  rack:\n    enabled: false\n    topologyKey: zone`],
    ['replicas=2', `${VALUES}topics:\n- { name: a, enabled: false, replicas: 1 }`],
    ['minIsr=1', `${VALUES}broker:\n  replicaCount: 0\n  config: min.insync.replicas=2`],
    [
      'replicas=1',
      'topics: [{ name: a, enabled: false }]\n---\ntopics: [{ name: b, replicas: 1 }]',
    ],
    ['acks=0', 'spring:\n  kafka:\n    enabled: false\n    producer:\n      acks: 0'],
  ])('%s in %j', (expected, text) => {
    expectInForce(expected, text);
  });

  test('a cluster may be named after another program', () => {
    const line = 'unclean.leader.election.enable: true';
    expect(read(VALUES + nested('clusters/loki/config', line)).skipped).toEqual([]);
    expect(read(VALUES + nested('loki/config', line)).skipped).toHaveLength(1);
  });

  test('a checked key that does not count is listed as skipped', () => {
    const text = VALUES + nested('cruiseControl', 'min.insync.replicas: 2');
    expect(read(text).skipped).toEqual(['min.insync.replicas']);
  });
});

describe('pods that are spread over zones', () => {
  const ZONE = '[{ topologyKey: topology.kubernetes.io/zone }]';
  const SPREAD = `topologySpreadConstraints: ${ZONE}`;
  const pods = (image: string) =>
    `${BROKER}---\nkind: StatefulSet\nspec:\n  template:\n    spec:\n      ${SPREAD}\n      containers:\n      - image: ${image}\n        env: [{ name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: 3 }]`;
  test.each([
    ['zones=3|1', `${KAFKA_RESOURCE}    template: { pod: { ${SPREAD} } }`],
    ['zones=3|1', `${KAFKA_RESOURCE}    affinity: { podAntiAffinity: { required: ${ZONE} } }`],
    ['zones=3|1', `defaultReplicationFactor: 3\n${SPREAD}`],
    ['zones=3|1', pods(APACHE)],
    ['zones=1', pods('shop:1')],
    ['zones=1', `${KAFKA_RESOURCE}    affinity: { podAffinity: { required: ${ZONE} } }`],
    [
      'zones=1',
      `${KAFKA_RESOURCE}    ${SPREAD.replace(/topology\.\S+/, 'kubernetes.io/hostname')}`,
    ],
    ['zones=1', `${KAFKA_RESOURCE}  zookeeper: { template: { pod: { ${SPREAD} } } }`],
    ['zones=1', `kafka:\n  defaultReplicationFactor: 3\n  zookeeper: { ${SPREAD} }`],
    ['zones=2', `a: { broker.rack: a }\nb: { broker.rack: b }\n${SPREAD}`],
  ])('%s in %j', (expected, text) => {
    expectInForce(expected, text);
  });
});

describe('a chart’s values that leave the defaults alone', () => {
  const HELM = 'helm upgrade --install shop bitnami/kafka';
  test.each([
    ['replicas=1 minIsr=1 unclean=false', HELM],
    [
      'kafka=3.8 replicas=1',
      `${HELM} \\\n --set image.tag=3.8.1-debian-12-r0,controller.replicaCount=3`,
    ],
    [
      'replicas=3 minIsr=2',
      `${HELM} --set defaultReplicationFactor=3,config.min.insync.replicas=2`,
    ],
    [
      'minIsr=2',
      `${HELM} --set controller.replicaCount=3 --set extraConfig="${BROKER.split('\n')[1]}"`,
    ],
    ['kafka=3.8 unclean=false|true', `${HELM} -f a.yaml --set image.tag=3.8.1`],
    ['unclean=false|true', `${HELM} --set controller.replicaCount=3 \\\n --values a.yaml`],
    ['replicas=1|3', 'kafka:\n  replicaCount: 3'],
    ['replicas=1|3', 'listeners:\n  interbroker:\n    protocol: PLAINTEXT'],
  ])('%s in %j', (expected, text) => {
    expectInForce(expected, text);
  });
});

describe('a value that its library may reinterpret', () => {
  const writer = (acks: string) =>
    `w := kafka.NewWriter(kafka.WriterConfig{RequiredAcks: ${acks}})`;
  test.each([
    ['acks=all|0', writer('0')],
    ['acks=all|0', writer('int(kafka.RequireNone)')],
    ['acks=all|0', `a := &kafka.Writer{RequiredAcks: kafka.RequireAll}\n${writer('0')}`],
    ['acks=1', writer('1')],
    ['acks=0|all', 'w := kafka.NewWriter(kafka.WriterConfig{})\nw.RequiredAcks = 0'],
    ['acks=0|all', 'c := queue.Config{RequiredAcks: 0}'],
    ['acks=0', 'w := &kafka.Writer{RequiredAcks: 0}'],
    ['acks=0', 'c := sarama.NewConfig()\nc.Producer.RequiredAcks = 0'],
  ])('%s in %j', (expected, text) => {
    expectInForce(expected, text);
  });

  test('is asked about with its line', () => {
    expect(JSON.stringify(read(`\n${writer('0')}`).origins.acks)).toMatch(/line 2.*NewWriter/);
  });
});

describe('__consumer_offsets', () => {
  const factor = (count: number) => `offsets.topic.replication.factor=${count}\n`;
  const described = (configs: string) =>
    `Topic: __consumer_offsets PartitionCount: 50 ReplicationFactor: 1 Configs: ${configs}`;
  const [BLOCKED, ALONE] = [/no consumer group can join/, /only one replica/];
  const warnings = (text: string, kafka: string) =>
    read(text, { given: { kafka } })
      .problems.map(({ message }) => message)
      .filter((message) => message.includes('__consumer_offsets'));

  test.each([
    [BROKER + factor(1), '3.6', [BLOCKED]],
    [BROKER + factor(1), '3.7', [ALONE]],
    [
      `${BROKER}${factor(1)}Topic: a ReplicationFactor: 3 Configs: min.insync.replicas=1`,
      '3.6',
      [BLOCKED],
    ],
    [compose(APACHE, MINIMUM, 'KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1'), '3.6', [BLOCKED]],
    [BROKER + described('cleanup.policy=compact'), '3.6', [BLOCKED]],
    [BROKER + described('min.insync.replicas=1'), '3.6', [ALONE]],
    [BROKER + factor(1) + described('').replace('Factor: 1', 'Factor: 3'), '3.6', []],
    [BROKER + factor(2), '3.6', []],
    [BROKER + factor(9), '3.6', []],
    [`broker.id=1\n${factor(1)}`, '3.6', []],
  ])('%j in Kafka %s', (text, kafka, expected) => {
    expect(warnings(text, kafka)).toEqual(
      expected.map((each) => expect.stringMatching(each) as unknown),
    );
    expect(read(text).skipped).not.toContain('offsets.topic.replication.factor');
  });
});

test.each([
  ['zones=3 replicas=3 minIsr=2', 9, 'var.subnets'],
  ['zones=2 replicas=2 minIsr=1', 4, 'var.subnets'],
  ['zones=3|2', 6, 'var.subnets'],
  ['zones=2', 6, '[a, b]'],
])('Amazon MSK has %s with %i brokers in %s', (expected, brokers, subnets) => {
  expectInForce(
    expected,
    msk(`  number_of_broker_nodes = ${brokers}\n  client_subnets = ${subnets}`),
  );
});

test('Koperator’s ZooKeeper addresses settle the controllers', () => {
  expectInForce('controllers=dedicated', 'kind: KafkaCluster\nspec:\n  zkAddresses: [a]');
});

describe('a replica placement makes the number of replicas uncertain', () => {
  const JSON_TEXT =
    '{"version":2,"replicas":[{"count":1,"constraints":{"rack":"a"}},{"count":1,"constraints":{"rack":"b"}}],"observers":[{"count":2,"constraints":{"rack":"c"}}]}';
  const FOUR = 'default.replication.factor=4\n';
  const topic = (configs: string, row = '') =>
    `Topic: t\tPartitionCount: 1\tReplicationFactor: 4\tConfigs: ${configs}\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3,4\tIsr: 1,2${row}`;

  test.each([
    `${FOUR}confluent.log.placement.constraints=${JSON_TEXT}`,
    compose(
      APACHE,
      'KAFKA_DEFAULT_REPLICATION_FACTOR=4',
      `KAFKA_CONFLUENT_LOG_PLACEMENT_CONSTRAINTS=${JSON_TEXT}`,
    ),
    topic(`min.insync.replicas=1,confluent.placement.constraints=${JSON_TEXT}`),
    topic('min.insync.replicas=1', '\tOffline: \tObservers: 3,4'),
  ])('%s', (text) => {
    expectInForce('replicas=2|4', text);
  });

  test('whose JSON is elsewhere', () => {
    expectInForce('replicas=4|1|3', `${FOUR}confluent.log.placement.constraints=\${PLACEMENT}`);
  });

  test.each([
    `${FOUR}confluent.log.placement.constraints=`,
    `${FOUR}# confluent.log.placement.constraints=${JSON_TEXT}`,
    topic('confluent.placement.constraints=,min.insync.replicas=1', '\tOffline: \tObservers: '),
  ])('but not %s', (text) => {
    expectInForce('replicas=4', text);
  });
});
