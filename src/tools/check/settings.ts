import * as v from 'valibot';
import { BROKERS_MAX, VOTERS_MAX } from '#base/limits';
import { whole } from '#base/input/schemas';
import type { KafkaBehaviour } from '#sim/models/kafka/config-schema';
import {
  defaultsOf,
  isAtLeast,
  isKnownVersion,
  knownVersionFor,
  minorVersionOf,
  nearestVersion,
  NEWEST_VERSION,
  parseVersion,
  releaseThatChanged,
  rulesOf,
} from '#sim/models/kafka/versions';

/** `mixed` voters share brokers' processes as `combined` ones do, in a cluster that also has other brokers. */
export const CONTROLLER_PLACEMENTS = ['dedicated', 'combined', 'mixed'] as const;
export const MODES = ['kraft', 'zookeeper'] as const;
export const ACKS = ['0', '1', 'all'] as const;

/** The largest value of each numeric setting. The smallest is 1. */
export const SETTING_MAX = {
  replicas: BROKERS_MAX,
  zones: BROKERS_MAX,
  voters: VOTERS_MAX,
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
  /** What stores the metadata, where the other settings leave a choice; see {@link modeOf}. */
  mode: v.picklist(MODES),
  controllers: v.picklist(CONTROLLER_PLACEMENTS),
  /** The size of the controller quorum, or of the ZooKeeper ensemble. */
  voters: whole(1, SETTING_MAX.voters),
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
  mode: 'kraft',
  controllers: 'dedicated',
  voters: 3,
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

/** KRaft came with Kafka 2.8, and ZooKeeper went with 4.0. */
export function modesOf(kafka: string): readonly CheckSettings['mode'][] {
  if (isAtLeast(kafka, '4.0')) return ['kraft'];
  return isAtLeast(kafka, '2.8') ? MODES : ['zookeeper'];
}

/** KRaft became ready for production with Kafka 3.3. */
export function usualMode(kafka: string): CheckSettings['mode'] {
  return isAtLeast(kafka, '3.3') ? 'kraft' : 'zookeeper';
}

/** The mode in force. Only KRaft has voters that share a broker's process. */
export function modeOf({ kafka, mode, controllers }: CheckSettings): CheckSettings['mode'] {
  if (modesOf(kafka).length === 1) return usualMode(kafka);
  return controllers === 'dedicated' ? mode : 'kraft';
}

/** The rules of the version in its mode, or of the nearest known version. */
export function behaviourOf(settings: CheckSettings): KafkaBehaviour {
  const version = knownVersionFor(settings.kafka);
  const hasZooKeeper = modeOf(settings) === 'zookeeper';
  return {
    ...rulesOf(version, hasZooKeeper ? 'zookeeper' : 'usual'),
    // The usual rules before 3.3 are ZooKeeper's, but the first KRaft controllers ignore the setting too.
    uncleanElectionSetting:
      hasZooKeeper || isAtLeast(version, releaseThatChanged('uncleanElectionSetting')),
    eligibleLeaderReplicas: hasElr(settings),
  };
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

/** The settings as they take effect. */
export function effective(settings: CheckSettings): CheckSettings {
  return {
    ...settings,
    mode: modeOf(settings),
    idempotence: isIdempotent(settings),
    elr: hasElr(settings),
  };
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
function withVersionDoubt({ kafka }: CheckSettings, alternatives: Alternatives): Alternatives {
  if (isKnownVersion(kafka) || alternatives.kafka !== undefined) return alternatives;
  return { ...alternatives, kafka: [nearestVersion(kafka)] };
}

/**
 * The settings of a link or of options, with defaults for the rest. The mode is uncertain if it is not given and decides
 * whether unclean elections happen.
 */
export function completed(
  given: Partial<CheckSettings>,
  doubts: Alternatives,
): { settings: CheckSettings; alternatives: Alternatives } {
  const changed = withChange(DEFAULT_SETTINGS, given);
  const { kafka, controllers, replicas, voters } = changed;
  const settings: CheckSettings = {
    ...changed,
    mode: given.mode ?? usualMode(kafka),
    voters: given.voters ?? (controllers === 'combined' ? Math.min(voters, replicas) : voters),
  };
  const alternatives = withVersionDoubt(settings, doubts);
  const withZooKeeper = { ...settings, mode: 'zookeeper' } as const;
  const isModeOpen =
    given.mode === undefined &&
    settings.unclean &&
    behaviourOf(withZooKeeper).uncleanElectionSetting !==
      behaviourOf(settings).uncleanElectionSetting;
  return isModeOpen
    ? { settings: withZooKeeper, alternatives: { ...alternatives, mode: ['kraft'] } }
    : { settings, alternatives };
}

/** The doubts that remain after these settings were given. */
export function alternativesAfter(
  alternatives: Alternatives,
  given: Partial<Record<keyof Alternatives, unknown>>,
): Alternatives {
  return Object.fromEntries(Object.entries(alternatives).filter(([name]) => !(name in given)));
}
