import * as v from 'valibot';
import { BROKERS_MAX } from '../core/limits';
import { whole } from '../input/schemas';
import { GENERATION_NAMES } from '../models/kafka/versions';

/** The Kafka versions that can be checked, oldest first. Each stands for all versions up to the next. */
export const KAFKA_VERSIONS = GENERATION_NAMES;
export const CONTROLLER_PLACEMENTS = ['dedicated', 'combined'] as const;
export const ACKS = ['0', '1', 'all'] as const;

/** The largest value of each numeric setting. The smallest is 1. */
export const SETTING_MAX = {
  replicas: BROKERS_MAX,
  zones: BROKERS_MAX,
  minIsr: BROKERS_MAX,
} as const;

export const checkSettingsSchema = v.strictObject({
  kafka: v.picklist(KAFKA_VERSIONS),
  /** The replication factor. The cluster has one broker for each replica. */
  replicas: whole(1, SETTING_MAX.replicas),
  /** Brokers and controller voters go round-robin over the zones. */
  zones: whole(1, SETTING_MAX.zones),
  controllers: v.picklist(CONTROLLER_PLACEMENTS),
  /** min.insync.replicas. It may exceed the number of replicas, as it may in Kafka. */
  minIsr: whole(1, SETTING_MAX.minIsr),
  acks: v.picklist(ACKS),
  /** enable.idempotence. It takes effect only with acks=all; see {@link isIdempotent}. */
  idempotence: v.boolean(),
  /** unclean.leader.election.enable. */
  unclean: v.boolean(),
});

/** The configuration whose failures are searched. */
export type CheckSettings = Readonly<v.InferOutput<typeof checkSettingsSchema>>;

export const DEFAULT_SETTINGS: CheckSettings = {
  kafka: '4.4',
  replicas: 3,
  zones: 3,
  controllers: 'dedicated',
  minIsr: 2,
  acks: 'all',
  idempotence: true,
  unclean: false,
};

/** Whether the producer is idempotent. That needs acks=all and Kafka 0.11 or later. */
export function isIdempotent({ idempotence, acks, kafka }: CheckSettings): boolean {
  return idempotence && acks === 'all' && kafka !== '0.10';
}

/** The settings as they take effect. */
export function effective(settings: CheckSettings): CheckSettings {
  return { ...settings, idempotence: isIdempotent(settings) };
}

/** Whether a change makes writes need every replica, so that they stop whenever one broker is down. */
export function makesWritesNeedAll(
  settings: CheckSettings,
  change: Partial<CheckSettings>,
): boolean {
  const needsAll = ({ acks, minIsr, replicas }: CheckSettings) =>
    acks === 'all' && replicas > 1 && minIsr >= replicas;
  return needsAll({ ...settings, ...change }) && !needsAll(settings);
}

/** The checked version that behaves as a release such as `3.7.1` does, or null if the text is no version. */
export function kafkaVersionOf(release: string): CheckSettings['kafka'] | null {
  const match = /^v?(\d+)(?:\.(\d+))?(?:\.\d+){0,2}$/.exec(release.trim());
  if (match === null) return null;
  const major = Number(match[1]);
  const minor = Number(match[2] ?? 0);
  // From 4.1 on, a new cluster has eligible leader replicas.
  if (major === 4 && minor > 0) return '4.4';
  const found = KAFKA_VERSIONS.findLast((version) => {
    const [sinceMajor = 0, sinceMinor = 0] = version.split('.').map(Number);
    return sinceMajor < major || (sinceMajor === major && sinceMinor <= minor);
  });
  return found ?? null;
}
