import * as v from 'valibot';
import { BROKERS_MAX } from '../core/limits';
import { InputError } from '../core/model';
import { whole } from '../input/schemas';
import { validate } from '../input/validate';
import { isObject, type Fields } from './json';
import { files as t } from './messages/files';
import { matchingName } from './names';
import { fieldOf, normalize, withoutField } from './normalize';

/** Kafka's settings whose fields are in `config` itself. Their names differ only in separators. */
const COMMON_SETTINGS = [
  'min.insync.replicas',
  'replica.lag.time.max.ms',
  'replica.fetch.max.bytes',
];

/** Kafka's settings whose fields are in `config.kafka`. */
const KAFKA_SETTINGS = {
  'unclean.leader.election.enable': 'uncleanLeaderElection',
  'auto.leader.rebalance.enable': 'autoLeaderRebalance',
  'replica.fetch.wait.max.ms': 'replicaFetchWaitMaxMs',
  'replica.fetch.backoff.ms': 'replicaFetchBackoffMs',
  'replica.socket.timeout.ms': 'replicaSocketTimeoutMs',
  'broker.session.timeout.ms': 'brokerSessionTimeoutMs',
  'broker.heartbeat.interval.ms': 'brokerHeartbeatIntervalMs',
  'replica.high.watermark.checkpoint.interval.ms': 'highWatermarkCheckpointIntervalMs',
  'request.timeout.ms': 'requestTimeoutMs',
  'log.retention.check.interval.ms': 'retentionCheckIntervalMs',
};

/** Kafka's settings that have no field, with what to write instead. */
const ADVICE = {
  'replication.factor': () => t().replicationFactorAdvice,
  'default.replication.factor': () => t().replicationFactorAdvice,
  acks: () => t().acksAdvice,
};

/** Writes out `"brokers": 3` as the brokers 1 to 3. Throws InputError. */
export function withBrokerList(config: Fields): Fields {
  const path = 'config.brokers';
  const count = normalize(v.number(), fieldOf(config, 'brokers'), path);
  if (typeof count !== 'number') return config;
  const length = validate(whole(1, BROKERS_MAX), count, path);
  const brokers = Array.from({ length }, (_, index) => index + 1);
  return { ...withoutField(config, 'brokers'), brokers };
}

/** Moves settings that have Kafka's own names, in `config` or `config.kafka`, to their fields. Throws InputError. */
export function withKafkaNames(config: Fields): Fields {
  const typed = fieldOf(config, 'kafka') ?? {};
  if (!isObject(typed)) return config;
  const levels = { config: withoutField(config, 'kafka'), 'config.kafka': typed };
  type Level = keyof typeof levels;
  const find = (level: Level, name: string) => matchingName(name, Object.keys(levels[level]));

  function move(from: Level, name: string, to: Level, field: string): void {
    const key = find(from, name);
    if (key === undefined || (from === to && key === find(to, field))) return;
    if (find(to, field) !== undefined) {
      throw new InputError(`${from}.${key}`, t().settingGivenTwice(`${to}.${field}`));
    }
    const value = levels[from][key];
    levels[from] = withoutField(levels[from], key);
    levels[to] = { ...levels[to], [field]: value };
  }

  for (const name of COMMON_SETTINGS) move('config.kafka', name, 'config', name);
  for (const level of ['config.kafka', 'config'] as const) {
    for (const [name, field] of Object.entries(KAFKA_SETTINGS)) {
      move(level, name, 'config.kafka', field);
    }
    for (const [name, advice] of Object.entries(ADVICE)) {
      const key = find(level, name);
      if (key !== undefined) throw new InputError(`${level}.${key}`, advice());
    }
  }
  // A configuration without `kafka` has other defaults than one with an empty `kafka`.
  const kafka = levels['config.kafka'];
  return kafka === typed ? config : { ...levels.config, kafka };
}
