import * as v from 'valibot';
import { BROKERS_MAX, CLUSTER_TIME_MAX_MS } from '#base/limits';
import { InputError } from '#base/input/input-error';
import { whole } from '#base/input/schemas';
import { validate } from '#base/input/validate';
import { CONSUMER_DEFAULTS, PRODUCER_DEFAULTS } from '#sim/models/kafka/commands/client-settings';
import { configSchema } from '#sim/models/kafka/config-schema';
import { isObject, type Fields } from '#sim/core/fields';
import t from '#texts/files';
import { foldName, likelyName, matchingName } from './names';
import { fieldOf, normalize, readField, withoutField } from './normalize';

/** Kafka's settings whose fields are in `config` itself. Their names differ only in separators. */
export const COMMON_SETTINGS = [
  'min.insync.replicas',
  'replica.lag.time.max.ms',
  'replica.fetch.max.bytes',
];

/** The field of a setting, and how its value becomes that of the field if they differ. */
type Destination =
  | string
  | readonly [field: string, read: (typed: unknown, path: string) => unknown];

const UNCLEAN = { 'unclean.leader.election.enable': 'uncleanLeaderElection' };

/** Kafka's settings whose fields are in `config.kafka`. */
const KAFKA_SETTINGS: Readonly<Record<string, Destination>> = {
  ...UNCLEAN,
  'auto.leader.rebalance.enable': 'autoLeaderRebalance',
  'leader.imbalance.check.interval.seconds': [
    'leaderImbalanceCheckIntervalMs',
    (typed, path) => 1_000 * readField(whole(1, CLUSTER_TIME_MAX_MS / 1_000), typed, path),
  ],
  'replica.fetch.wait.max.ms': 'replicaFetchWaitMaxMs',
  'replica.fetch.backoff.ms': 'replicaFetchBackoffMs',
  'replica.socket.timeout.ms': 'replicaSocketTimeoutMs',
  'broker.session.timeout.ms': 'brokerSessionTimeoutMs',
  'broker.heartbeat.interval.ms': 'brokerHeartbeatIntervalMs',
  'replica.high.watermark.checkpoint.interval.ms': 'highWatermarkCheckpointIntervalMs',
  'request.timeout.ms': 'requestTimeoutMs',
  'log.retention.check.interval.ms': 'retentionCheckIntervalMs',
  'replica.selector.class': ['rackAwareReplicaSelector', isRackAware],
  'eligible.leader.replicas.version': [
    'behaviour',
    (typed, path) => ({ eligibleLeaderReplicas: readField(whole(0, 1), typed, path) === 1 }),
  ],
};

export const KAFKA_NAMES = Object.keys(KAFKA_SETTINGS);

/** Kafka's name for a field that has the same value, or else the field's own. */
export function kafkaNameOf(field: string): string {
  const named = KAFKA_NAMES.find((name) => KAFKA_SETTINGS[name] === field);
  return named ?? matchingName(field, COMMON_SETTINGS) ?? field;
}

/** The field of `config.kafka` that one of {@link KAFKA_NAMES} sets. */
export function fieldOfKafkaName(name: string): string | undefined {
  const destination = KAFKA_SETTINGS[name];
  return typeof destination === 'string' ? destination : destination?.[0];
}

/** Kafka's settings whose fields are in a topic. The other names differ from those of its fields only in separators. */
const TOPIC_SETTINGS = { ...UNCLEAN, 'num.partitions': 'partitions' };

const FIELDS = [configSchema, configSchema.entries.kafka.wrapped].flatMap(({ entries }) =>
  Object.keys(entries),
);

/** Kafka's settings that are modelled but have no field here, with what to write instead. */
const ADVICE: readonly (readonly [names: readonly string[], advice: (name: string) => string])[] = [
  [['replication.factor', 'default.replication.factor'], () => t().replicationFactorAdvice],
  [['acks'], () => t().acksAdvice],
  [['num.partitions'], () => t().partitionsAdvice],
  [['broker.rack'], () => t().fieldAdvice('"zones": ["a", "b", "c"]')],
  [['log.dir'], () => t().fieldAdvice('"logDirs": [2, 1, 1]')],
  [['controller.quorum.voters'], () => t().fieldAdvice('"voters": "dedicated"')],
  [['zookeeper.session.timeout.ms'], () => t().fieldAdvice('"broker.session.timeout.ms": 18000')],
  [
    ['retention.ms', 'log.retention.ms', 'log.retention.minutes', 'log.retention.hours'],
    () => t().commandAdvice('{"type": "alterConfig", "name": "retention.ms", "value": 60000}'),
  ],
  [
    ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'],
    () => t().commandAdvice('{"type": "reassign", "replicas": [2, 3], "throttle": 1000000}'),
  ],
  [Object.keys(PRODUCER_DEFAULTS), (name) => t().clientSettingAdvice('producers', name)],
  [
    [...Object.keys(CONSUMER_DEFAULTS), 'client.rack'],
    (name) => t().clientSettingAdvice('consumers', name),
  ],
];

/** Writes out `"brokers": 3` as the brokers 1 to 3. Throws InputError. */
export function withBrokerList(config: Fields): Fields {
  const path = 'config.brokers';
  const count = normalize(v.number(), fieldOf(config, 'brokers'), path);
  if (typeof count !== 'number') return config;
  const length = validate(whole(1, BROKERS_MAX), count, path);
  const brokers = Array.from({ length }, (_, index) => index + 1);
  return { ...withoutField(config, 'brokers'), brokers };
}

/** Moves settings that have Kafka's own names, in `config`, `config.kafka` or a topic, to their fields. Throws InputError. */
export function withKafkaNames(config: Fields): Fields {
  const typed = fieldOf(config, 'kafka') ?? {};
  if (!isObject(typed)) return config;
  const top: Level = { path: 'config', fields: withoutField(config, 'kafka') };
  const kafka: Level = { path: 'config.kafka', fields: withTopicNames(typed) };
  for (const name of COMMON_SETTINGS) move(name, kafka, top, name);
  for (const level of [kafka, top]) {
    for (const [name, field] of Object.entries(KAFKA_SETTINGS)) move(name, level, kafka, field);
    rejectOtherNames(level);
  }
  // A configuration without `kafka` has other defaults than one with an empty `kafka`.
  return kafka.fields === typed ? config : { ...top.fields, kafka: kafka.fields };
}

function withTopicNames(kafka: Fields): Fields {
  const typed = fieldOf(kafka, 'topics');
  if (!Array.isArray(typed)) return kafka;
  const topics = typed.map((fields: unknown, index) => {
    if (!isObject(fields)) return fields;
    const topic: Level = { path: `config.kafka.topics[${index}]`, fields };
    for (const [name, field] of Object.entries(TOPIC_SETTINGS)) move(name, topic, topic, field);
    return topic.fields;
  });
  return { ...kafka, [matchingName('topics', Object.keys(kafka)) ?? 'topics']: topics };
}

/** An object of the configuration, while settings move into it and out of it. */
interface Level {
  readonly path: string;
  fields: Fields;
}

function keyOf({ fields }: Level, name: string): string | undefined {
  return matchingName(name, Object.keys(fields));
}

function move(name: string, from: Level, to: Level, destination: Destination): void {
  const [field, read] = typeof destination === 'string' ? [destination] : destination;
  const key = keyOf(from, name);
  if (key === undefined || (from === to && key === keyOf(to, field))) return;
  const path = `${from.path}.${key}`;
  const value = read === undefined ? from.fields[key] : read(from.fields[key], path);
  const old = fieldOf(to.fields, field);
  const merges =
    isObject(old) &&
    isObject(value) &&
    Object.keys(value).every((one) => fieldOf(old, one) === undefined);
  if (old !== undefined && !merges)
    throw new InputError(path, t().settingGivenTwice(`${to.path}.${field}`));
  if (from === to && old === undefined) {
    // The field keeps its place, because a built-in scenario's run id depends on the order.
    const entries = Object.entries(from.fields);
    to.fields = Object.fromEntries(
      entries.map((each) => (each[0] === key ? [field, value] : each)),
    );
    return;
  }
  from.fields = withoutField(from.fields, key);
  to.fields = { ...withoutField(to.fields, field), [field]: merges ? { ...old, ...value } : value };
}

/** A name with dots is meant as one of Kafka's, so a list of the model's fields would not help. */
function rejectOtherNames(level: Level): void {
  const modelled = [...COMMON_SETTINGS, ...Object.keys(KAFKA_SETTINGS)];
  for (const [key, value] of Object.entries(level.fields)) {
    const path = `${level.path}.${key}`;
    // In Kafka, log.dirs has paths, and the field of that name has numbers.
    const hasPaths = foldName(key) === 'logdirs' && typeof value === 'string';
    const [first = ''] = key.split('.');
    if (!hasPaths && [key, first].some((name) => matchingName(name, FIELDS))) continue;
    for (const [names, advice] of ADVICE) {
      const name = matchingName(hasPaths ? 'log.dir' : key, names);
      if (name !== undefined) throw new InputError(path, advice(name));
    }
    if (first === key) continue;
    const likely = likelyName(key, modelled);
    throw new InputError(
      path,
      likely === undefined
        ? t().settingNotModelled(modelled.join(', '))
        : t().misspelledField(likely),
    );
  }
}

function isRackAware(typed: unknown, path: string): boolean {
  const name = typeof typed === 'string' ? typed.trim().replace(/.*\./, '') : typed;
  if (name === null || name === '') return false;
  const selectors = v.picklist(['RackAwareReplicaSelector', 'LeaderSelector']);
  return readField(selectors, name, path) === 'RackAwareReplicaSelector';
}
