/** Which rules and defaults each version of Kafka has. The simulator, the check and the log reader all ask here. */
import type { KafkaBehaviour, KafkaConfig, KafkaSettings } from './config-schema';

export type Rule = keyof KafkaBehaviour;

/** A switch is on from the release `since`, or else before the release `until`. */
type RuleHistory = ({ readonly since: string } | { readonly until: string }) & {
  /** A later release that came out before the fix. */
  readonly except?: string;
  /** The switch's value in a cluster with ZooKeeper, whatever its version. */
  readonly withZooKeeper?: boolean;
};

/** The release that changed each rule, with the place in Kafka's source that shows the change. */
const HISTORY: Readonly<Record<Rule, RuleHistory>> = {
  // KIP-101: ReplicaFetcherThread sends OffsetsForLeaderEpoch.
  truncateByHighWatermark: { until: '0.11' },
  // KIP-279: AbstractFetcherThread.getOffsetTruncationState.
  epochInReply: { since: '2.0' },
  // KIP-320: Partition returns FENCED_LEADER_EPOCH.
  fetchEpochCheck: { since: '2.1' },
  // Before KIP-497 (2.7), a leader applied a shrink only after its ZooKeeper write, which has the same effect.
  maximalIsr: { since: '0.10' },
  // KIP-903: Partition.isBrokerEpochIsrEligible.
  brokerEpochCheck: { since: '3.5', withZooKeeper: false },
  // KIP-841: Partition.isReplicaIsrEligible.
  eligibilityCheck: { since: '3.3' },
  // KAFKA-15583: Partition.maybeIncrementLeaderHW.
  strictMinIsr: { since: '3.7' },
  // KIP-966: EligibleLeaderReplicasVersion.ELRV_1 is the default of a new cluster.
  eligibleLeaderReplicas: { since: '4.1' },
  // KAFKA-19522: PartitionChangeBuilder.canElectLastKnownLeader.
  lastKnownLeaderAlive: { since: '4.1' },
  // KAFKA-18723 and KAFKA-18991: AbstractFetcherThread.processFetchRequest.
  staleFetchGuard: { since: '3.9.1', except: '4.0.0' },
  // KAFKA-7128: Partition.maybeExpandIsr reads leaderEpochStartOffsetOpt.
  epochStartCheck: { since: '2.0.1' },
  // KAFKA-12670: ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic.
  uncleanElectionSetting: { since: '3.9', withZooKeeper: true },
  // KAFKA-7415: Partition.makeLeader assigns the epoch in the cache.
  epochEntryAtElection: { since: '2.0.1' },
  // KAFKA-15021: PartitionChangeBuilder.triggerLeaderEpochBumpIfNeeded.
  epochBumpOnShrink: { until: '3.6', withZooKeeper: true },
  // The same method builds the change for an AlterPartition. With ZooKeeper, a leader's shrink kept the leader epoch.
  epochBumpOnProposal: { until: '3.6', withZooKeeper: false },
  // KAFKA-15583: Partition.effectiveMinIsr.
  uncappedMinIsr: { until: '3.7' },
  // KIP-207: Partition.fetchOffsetForTimestamp returns OFFSET_NOT_AVAILABLE.
  staleLatestOffset: { until: '2.2' },
  // BrokerHeartbeatManager.hasValidSession is false for a fenced broker, until BrokerHeartbeatTracker takes over.
  fencingEndsSession: { until: '4.0' },
};

const RULES = Object.keys(HISTORY) as Rule[];

const minors = (major: number, last: number) =>
  Array.from({ length: last + 1 }, (_, minor) => `${major}.${minor}`);

export const NEWEST_VERSION = '4.4';

/** The major and minor versions whose rules are known, oldest first. */
export const KAFKA_VERSIONS: readonly string[] = [
  '0.10',
  '0.11',
  ...minors(1, 1),
  ...minors(2, 8),
  ...minors(3, 9),
  ...minors(4, 4),
];

/**
 * A few versions that stand for their time, oldest first. Short menus offer these, a run's log lines have the wording
 * of one of them, and a run that names no version is called after one.
 */
export const GENERATIONS = ['0.10', '0.11', '2.0', '2.7', '3.6', '3.7', '4.0', '4.4'] as const;

export type Generation = (typeof GENERATIONS)[number];

/** What stores a cluster's metadata. `usual` is KRaft from 3.3, when that became ready for production, and ZooKeeper before. */
const MODES = ['usual', 'zookeeper', 'unknown'] as const;

export type MetadataMode = (typeof MODES)[number];

/**
 * The rules of a release such as `3.9.0`. A version such as `3.9` means its last patch release. If the mode is unknown,
 * unclean.leader.election.enable counts, because ZooKeeper would heed it and lose records.
 */
export function rulesOf(version: string, mode: MetadataMode = 'usual'): KafkaBehaviour {
  const isOn = (rule: Rule): boolean => {
    const history = HISTORY[rule];
    if (rule === 'uncleanElectionSetting' && mode === 'unknown') return true;
    if (usesZooKeeper(version, mode) && history.withZooKeeper !== undefined)
      return history.withZooKeeper;
    if ('until' in history) return !isAtLeast(version, history.until);
    return isAtLeast(version, history.since) && version !== history.except;
  };
  return Object.fromEntries(RULES.map((rule) => [rule, isOn(rule)])) as KafkaBehaviour;
}

export function usesZooKeeper(version: string, mode: MetadataMode = 'usual'): boolean {
  return mode === 'zookeeper' || !isAtLeast(version, '3.3');
}

export type VersionDefaults = Pick<KafkaConfig, 'replicaLagTimeMaxMs'> & {
  readonly kafka: Pick<KafkaSettings, 'uncleanLeaderElection' | 'brokerSessionTimeoutMs'>;
};

/** The modelled broker settings whose defaults differ between versions, from `Defaults` in KafkaConfig.scala. */
export function defaultsOf(version: string, mode?: MetadataMode): VersionDefaults {
  // KIP-537 raised both timeouts.
  const hasLongTimeouts = isAtLeast(version, '2.5');
  const zooKeeperSessionTimeoutMs = hasLongTimeouts ? 18_000 : 6_000;
  return {
    replicaLagTimeMaxMs: hasLongTimeouts ? 30_000 : 10_000,
    kafka: {
      // KIP-106.
      uncleanLeaderElection: !isAtLeast(version, '0.11'),
      brokerSessionTimeoutMs: usesZooKeeper(version, mode) ? zooKeeperSessionTimeoutMs : 9_000,
    },
  };
}

/** The release in which a rule changed. */
export function releaseThatChanged(rule: Rule): string {
  const history = HISTORY[rule];
  return 'until' in history ? history.until : history.since;
}

/** Orders versions. One without a patch number ranks as its last patch release. */
export function versionRank(version: string): number {
  const [major = 0, minor = 0, patch = 99] = version.split('.').map(Number);
  return major * 10_000 + minor * 100 + patch;
}

/** `first` is a release, so that `3.9` means 3.9.0 there. */
export function isAtLeast(version: string, first: string): boolean {
  return versionRank(version) >= versionRank(`${first}.0`);
}

/** The version in a text such as `v3.7.1` or `4`, whether or not its rules are known. Null if the text is no version. */
export function parseVersion(text: string): string | null {
  const match = /^v?(\d{1,2})(?:\.(\d{1,2}))?(?:\.(\d{1,2})(?:\.\d+)?)?$/.exec(text.trim());
  if (match === null) return null;
  const [, major, minor = '0', patch] = match;
  // Before 1.0, a release has four numbers, and no rule changed with the last two.
  return [major, minor, ...(patch === undefined || major === '0' ? [] : [patch])]
    .map(Number)
    .join('.');
}

/** The major and minor version of a release. */
export function minorVersionOf(version: string): string {
  return version.split('.', 2).join('.');
}

export function isKnownVersion(version: string): boolean {
  return KAFKA_VERSIONS.includes(minorVersionOf(version));
}

/** The known major and minor version that is closest to a version. */
export function nearestVersion(version: string): string {
  return KAFKA_VERSIONS.findLast((known) => isAtLeast(version, known)) ?? '0.10';
}

/** The version itself if its rules are known, and otherwise the nearest one. */
export function knownVersionFor(version: string): string {
  return isKnownVersion(version) ? version : nearestVersion(version);
}

type Versioned = Pick<KafkaSettings, 'version' | 'behaviour'>;

/** The settings that give a run a version's rules. A run with the newest rules names no version. */
export function versionSettings(version: string, mode?: MetadataMode): Versioned {
  return { ...(version !== NEWEST_VERSION && { version }), behaviour: rulesOf(version, mode) };
}

/** The switches in which a run differs from a version, with whichever metadata mode fits better. */
export function rulesChangedFrom(version: string, behaviour: KafkaBehaviour): readonly Rule[] {
  const modes = isAtLeast(version, '4.0') ? MODES.slice(0, 1) : MODES;
  return modes
    .map((mode) => rulesOf(version, mode))
    .map((rules) => RULES.filter((rule) => rules[rule] !== behaviour[rule]))
    .reduce((fewest, changed) => (changed.length < fewest.length ? changed : fewest));
}

/** The generation whose rules are closest to a run's; the newest of several. */
export function generationOf(behaviour: KafkaBehaviour): Generation {
  const distances = GENERATIONS.map((name) => rulesChangedFrom(name, behaviour).length);
  return GENERATIONS[distances.lastIndexOf(Math.min(...distances))] ?? NEWEST_VERSION;
}

/** What a run is called: a version, and how many of that version's rules the run changes. */
export interface RunVersion {
  readonly version: string;
  readonly changedRules: number;
}

/** The version that a run names. A run that names none is called after the generation whose rules it has, or else the newest. */
export function versionOf({ version, behaviour }: Versioned): RunVersion {
  if (version !== undefined) {
    const changed = rulesChangedFrom(version, behaviour)
      .filter((rule) => rule !== 'eligibleLeaderReplicas' || !isAtLeast(version, '4.0'))
      // A stored run keeps its name without this switch.
      .filter((rule) => rule !== 'epochBumpOnProposal' || behaviour[rule]);
    return { version, changedRules: changed.length };
  }
  const generation = generationOf(behaviour);
  // A run that names no version need not have this switch.
  if (rulesChangedFrom(generation, behaviour).every((rule) => rule === 'fencingEndsSession'))
    return { version: generation, changedRules: 0 };
  return {
    version: NEWEST_VERSION,
    changedRules: rulesChangedFrom(NEWEST_VERSION, behaviour).length,
  };
}
