import * as v from 'valibot';
import { BROKERS_MAX } from '#base/limits';
import { InputError } from '#base/input/input-error';
import type { ClusterConfig } from '#sim/core/model';
import { validate } from '#base/input/validate';
import { impliedBy, upgradeConfig } from '#documents/migrations/config';
import { NEWEST } from '#documents/migrations/versions';
import { commonConfigEntries } from '#sim/models/common/config';
import type { ModelDefinition } from '#sim/models/common/model-definition';
import { kafkaDefaults, settingsOf } from '#sim/models/kafka/defaults';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import {
  isAtLeast,
  isKnownVersion,
  nearestVersion,
  NEWEST_VERSION,
  parseVersion,
  usesZooKeeper,
  type MetadataMode,
} from '#sim/models/kafka/versions';
import { withBrokerList, withKafkaNames } from './config-shorthand';
import { isObject, type Fields } from '#sim/core/fields';
import checks from '#texts/config-checks';
import t from '#texts/files';
import { fieldOf, normalize, readField, withoutField } from './normalize';
import { withPlacement } from './placement-shorthand';
import { withTopicDefaults } from './topic-shorthand';

/** What a configuration is read with. */
interface Origin {
  /** It has the values for what the configuration omits. By default, it is the configuration of a new run. */
  readonly base?: ClusterConfig;
  /** The version of the file. */
  readonly version?: number;
}

/** The configuration in a run file, with the model's defaults for what the file omits. Throws InputError. */
export function readConfig(model: ModelDefinition, typed: unknown, origin?: Origin): ClusterConfig {
  return validate(model.configSchema, completeConfig(model, typed, origin), 'config');
}

/** The same before its validation. */
export function completeConfig(
  model: ModelDefinition,
  typed: unknown,
  { base = model.defaultConfig, version: fileVersion = NEWEST.run }: Origin = {},
): unknown {
  const schema = model.configSchema;
  if (!isObject(typed)) return typed;
  const isKafka = model.id === kafkaDefinition.id;
  const { config, named } = isKafka ? withVersion(typed) : { config: typed, named: null };
  const listed = withBrokerList(config);
  const normalized = normalize(
    schema,
    isKafka ? withPlacement(withKafkaNames(listed)) : listed,
    'config',
  ) as Fields;
  const given = upgradeConfig(normalized, model.id, fileVersion);
  // The validation reports malformed brokers.
  const brokers = v.is(commonConfigEntries.brokers, given['brokers'])
    ? given['brokers']
    : base.brokers;
  const defaults = {
    ...(isKafka
      ? kafkaBase(base, brokers.slice(0, BROKERS_MAX), named && impliedBy(named, fileVersion))
      : base),
    minInsyncReplicas: Math.min(base.minInsyncReplicas, brokers.length),
  };
  const completed = withTopicDefaults(withBothClientLists(given), { ...defaults, brokers });
  return withDefaults(completed, defaults);
}

/** Fills in the fields that an object omits, at any depth. */
function withDefaults(value: unknown, defaults: unknown): unknown {
  if (!isObject(value) || !isObject(defaults)) return value;
  const given = Object.entries(value).map(([key, own]) => [key, withDefaults(own, defaults[key])]);
  return { ...defaults, ...Object.fromEntries(given) };
}

/** This is not among the defaults, which would give `clients` to a configuration that has none. */
function withBothClientLists(config: Fields): Fields {
  const { clients } = config;
  if (!isObject(clients)) return config;
  const lists = { producers: clients['producers'] ?? [], consumers: clients['consumers'] ?? [] };
  return { ...config, clients: { ...clients, ...lists } };
}

/** The base for these brokers, with the rules and the defaults of the version that the configuration names. */
function kafkaBase(
  base: ClusterConfig,
  brokers: readonly number[],
  implied: ReturnType<typeof impliedBy> | null,
) {
  const settings = settingsOf(base);
  return {
    ...base,
    replicaLagTimeMaxMs: implied?.replicaLagTimeMaxMs ?? base.replicaLagTimeMaxMs,
    kafka: {
      ...settings,
      ...implied?.kafka,
      replicas: brokers,
      metadataMs: kafkaDefaults(brokers).metadataMs,
      behaviour: implied?.behaviour ?? settings.behaviour,
    },
  };
}

/** Reads `kafka.version` and `kafka.zookeeper`, which select rules and defaults. A run names its version unless it is the newest. */
function withVersion(typed: Fields): {
  config: Fields;
  named: { version: string; mode: MetadataMode } | null;
} {
  const kafka = fieldOf(typed, 'kafka');
  const isShorthand = typeof kafka === 'string' || typeof kafka === 'number';
  const given = isShorthand ? kafka : fieldOf(kafka, 'version');
  const path = isShorthand ? 'config.kafka' : 'config.kafka.version';
  const zooKeeper = fieldOf(kafka, 'zookeeper');
  if (given === undefined && zooKeeper === undefined) return { config: typed, named: null };
  const version = given === undefined ? NEWEST_VERSION : versionNamed(given, path);
  const settings = {
    ...(isObject(kafka) && withoutField(withoutField(kafka, 'version'), 'zookeeper')),
    ...(version !== NEWEST_VERSION && { version }),
  };
  return {
    config: { ...withoutField(typed, 'kafka'), kafka: settings },
    named: { version, mode: zooKeeper === undefined ? 'usual' : modeNamed(zooKeeper, version) },
  };
}

function modeNamed(zooKeeper: unknown, version: string): MetadataMode {
  const path = 'config.kafka.zookeeper';
  if (readField(v.boolean(), zooKeeper, path)) {
    if (isAtLeast(version, '4.0')) throw new InputError(path, t().zooKeeperRemoved(version));
    return 'zookeeper';
  }
  if (usesZooKeeper(version)) throw new InputError(path, t().kraftNotModelled(version));
  return 'usual';
}

function versionNamed(typed: unknown, path: string): string {
  // Without quotes, 0.10 arrives as 0.1.
  const text = typed === 0.1 ? '0.10' : typeof typed === 'number' ? String(typed) : typed;
  const version = typeof text === 'string' ? parseVersion(text) : null;
  if (version === null) throw new InputError(path, t().invalidKafkaVersion);
  if (!isKnownVersion(version))
    throw new InputError(path, checks().unknownVersion(version, nearestVersion(version)));
  return version;
}
