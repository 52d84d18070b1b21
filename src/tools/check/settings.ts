import * as v from 'valibot';
import { BROKERS_MAX } from '#base/limits';
import { whole } from '#base/input/schemas';
import {
  defaultsOf,
  isAtLeast,
  isKnownVersion,
  minorVersionOf,
  nearestVersion,
  NEWEST_VERSION,
  parseVersion,
  rulesOf,
} from '#sim/models/kafka/versions';

export const CONTROLLER_PLACEMENTS = ['dedicated', 'combined'] as const;
export const ACKS = ['0', '1', 'all'] as const;

/** The largest value of each numeric setting. The smallest is 1. */
export const SETTING_MAX = {
  replicas: BROKERS_MAX,
  zones: BROKERS_MAX,
  minIsr: BROKERS_MAX,
} as const;

const checkSettingsSchema = v.strictObject({
  /** The major and minor version, such as `3.9`. */
  kafka: v.pipe(
    v.string(),
    v.check((text) => checkedVersionOf(text) === text),
  ),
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
  /** Eligible Leader Replicas. They exist only from Kafka 4.0 on; see {@link hasElr}. */
  elr: v.boolean(),
});

/** The configuration whose failures are searched. */
export type CheckSettings = Readonly<v.InferOutput<typeof checkSettingsSchema>>;

export type SettingName = keyof CheckSettings;

/** For each uncertain setting, the values that it may have instead of the one that is assumed. */
export type Alternatives = { readonly [Name in SettingName]?: readonly CheckSettings[Name][] } & {
  /** The search assumes that a disk survives its process, and the text says that it may not. */
  readonly isEphemeral?: true;
};

export const DEFAULT_SETTINGS: CheckSettings = {
  kafka: NEWEST_VERSION,
  replicas: 3,
  zones: 3,
  controllers: 'dedicated',
  minIsr: 2,
  acks: 'all',
  idempotence: true,
  unclean: false,
  elr: true,
};

/** Whether the producer is idempotent. That needs acks=all and Kafka 0.11 or later. */
export function isIdempotent({ idempotence, acks, kafka }: CheckSettings): boolean {
  return idempotence && acks === 'all' && kafka !== '0.10';
}

export function hasElr({ elr, kafka }: CheckSettings): boolean {
  return elr && isAtLeast(kafka, '4.0');
}

/** Whether making the change on a running cluster clears its ELRs (ELR-6). */
export function clearsElr(settings: CheckSettings, { minIsr }: Partial<CheckSettings>): boolean {
  return hasElr(settings) && minIsr !== undefined;
}

/** Changed settings. ELR and unclean election get the defaults of another version, unless they had been changed. */
export function withChange(settings: CheckSettings, change: Partial<CheckSettings>): CheckSettings {
  if (change.kafka === undefined) return { ...settings, ...change };
  const isTurnedOff = rulesOf(settings.kafka).eligibleLeaderReplicas && !settings.elr;
  const uncleanIn = (version: string) => defaultsOf(version).kafka.uncleanLeaderElection;
  return {
    ...settings,
    ...(settings.unclean === uncleanIn(settings.kafka) && { unclean: uncleanIn(change.kafka) }),
    elr: rulesOf(change.kafka).eligibleLeaderReplicas && !isTurnedOff,
    ...change,
  };
}

/** Before 3.7 (KAFKA-15583), min.insync.replicas is not capped at the number of replicas. */
export function rejectsEveryWrite({ acks, minIsr, replicas, kafka }: CheckSettings): boolean {
  return acks === 'all' && minIsr > replicas && rulesOf(kafka).uncappedMinIsr;
}

/** Such a quorum elects no leader while one node is away, unlike that of a larger cluster with the same topic. */
export function hasTwoVoters({ controllers, replicas }: CheckSettings): boolean {
  return controllers === 'combined' && replicas === 2;
}

/** The settings as they take effect. */
export function effective(settings: CheckSettings): CheckSettings {
  return { ...settings, idempotence: isIdempotent(settings), elr: hasElr(settings) };
}

/** Whether a change makes writes need every replica, so that they stop whenever one broker is down. */
export function makesWritesNeedAll(
  settings: CheckSettings,
  change: Partial<CheckSettings>,
): boolean {
  return needsEveryReplica({ ...settings, ...change }) && !needsEveryReplica(settings);
}

/** Whether writes stop as soon as one of several replicas is down. */
export function needsEveryReplica({ acks, minIsr, replicas }: CheckSettings): boolean {
  return acks === 'all' && replicas > 1 && minIsr >= replicas;
}

/** The replicas and the min.insync.replicas with which one broker can be down. */
export function withSpareReplica({ replicas }: CheckSettings): [replicas: number, minIsr: number] {
  return [Math.max(3, replicas), Math.max(2, replicas - 1)];
}

/** The major and minor version of a release such as `3.7.1`. Null if the text is no version from 0.10 on. */
export function checkedVersionOf(release: string): string | null {
  const version = parseVersion(release);
  return version !== null && isAtLeast(version, '0.10') ? minorVersionOf(version) : null;
}

/** A version whose rules are not known is uncertain, whoever gave it. Its alternative is the nearest known one. */
export function withVersionDoubt(
  { kafka }: CheckSettings,
  alternatives: Alternatives,
): Alternatives {
  if (isKnownVersion(kafka) || alternatives.kafka !== undefined) return alternatives;
  return { ...alternatives, kafka: [nearestVersion(kafka)] };
}

/** The doubts that remain after these settings were given. */
export function alternativesAfter(
  alternatives: Alternatives,
  given: Partial<Record<keyof Alternatives, unknown>>,
): Alternatives {
  return Object.fromEntries(Object.entries(alternatives).filter(([name]) => !(name in given)));
}
