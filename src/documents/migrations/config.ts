import { isObject, type Fields } from '#sim/core/fields';
import type { KafkaBehaviour } from '#sim/models/kafka/config-schema';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import {
  defaultsOf,
  rulesOf,
  type MetadataMode,
  type VersionDefaults,
} from '#sim/models/kafka/versions';

/** The settings that data up to 0.6 could omit, with the values that their absence meant. */
export const SETTINGS_UP_TO_0_6 = {
  autoLeaderRebalance: false,
  startAtRest: false,
  orderedConnections: false,
  exactLogStart: false,
} as const;

/** The switches of `behaviour` that data up to 0.7 lacks. */
const RULES_UP_TO_0_7 = { epochBumpOnProposal: false };

/** The same for data up to 0.6. */
const RULES_UP_TO_0_6 = {
  ...RULES_UP_TO_0_7,
  uncappedMinIsr: false,
  staleLatestOffset: false,
  fencingEndsSession: false,
};

/**
 * The configuration of a run or a lesson in a version, with the values that its release used for what it omits. A release
 * wrote every required field, so an object that lacks one was typed, and is left for today's defaults to complete.
 */
export function upgradeConfig(config: Fields, modelId: unknown, version: number): Fields {
  if (version > 6 || modelId !== 'kafka') return config;
  const { brokers, kafka } = config;
  const whole = kafkaDefaults(Array.isArray(brokers) ? brokers : []);
  const [settings, switches] =
    version > 5 ? [{}, RULES_UP_TO_0_7] : [SETTINGS_UP_TO_0_6, RULES_UP_TO_0_6];
  // Without `kafka`, a run had the defaults of its release.
  if (kafka === undefined && version <= 5)
    return withOmitted(config, { kafka: { ...whole, ...settings } }, kafkaCluster());
  if (!isObject(kafka)) return config;
  const { behaviour } = kafka;
  const rules = isObject(behaviour) && {
    behaviour: withOmitted(behaviour, switches, whole.behaviour),
  };
  return { ...config, kafka: { ...withOmitted(kafka, settings, whole), ...rules } };
}

/** What a file of a version gets by naming a Kafka version. Up to 0.7, that chose only the rules. */
export function impliedBy(
  { version, mode }: { version: string; mode: MetadataMode },
  fileVersion: number,
): Partial<VersionDefaults> & { readonly behaviour: KafkaBehaviour } {
  const behaviour = rulesOf(version, mode);
  return fileVersion > 6
    ? { ...defaultsOf(version, mode), behaviour }
    : { behaviour: { ...behaviour, ...RULES_UP_TO_0_7 } };
}

function withOmitted(fields: Fields, omitted: Fields, whole: object): Fields {
  const filled = { ...omitted, ...fields };
  return Object.keys(whole).every((name) => name in filled) ? filled : fields;
}
