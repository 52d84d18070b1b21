import type { KafkaBehaviour } from './config-schema';
import { KAFKA_4_4 } from './defaults';

/** Versions of Kafka whose replication differs in what {@link KafkaBehaviour} can switch, oldest first. */
export const GENERATION_NAMES = ['0.10', '0.11', '2.0', '2.7', '3.6', '3.7', '4.0', '4.4'] as const;

/** Name of a generation: the version that it is. */
export type GenerationName = (typeof GENERATION_NAMES)[number];

/**
 * No leader epochs: followers truncate to their own high watermark. A leader applied an ISR shrink only after its
 * ZooKeeper write had succeeded, which the maximal ISR reproduces.
 */
const KAFKA_0_10: KafkaBehaviour = {
  truncateByHighWatermark: true,
  epochInReply: false,
  fetchEpochCheck: false,
  maximalIsr: true,
  brokerEpochCheck: false,
  eligibilityCheck: false,
  strictMinIsr: false,
  eligibleLeaderReplicas: false,
  lastKnownLeaderAlive: false,
  staleFetchGuard: false,
  epochStartCheck: false,
  uncleanElectionSetting: true,
  epochEntryAtElection: false,
  epochBumpOnShrink: true,
  uncappedMinIsr: true,
  staleLatestOffset: true,
};

/** KIP-101: followers ask where their epoch ended. The answer is an offset only. */
const KAFKA_0_11: KafkaBehaviour = { ...KAFKA_0_10, truncateByHighWatermark: false };

/** KIP-279: the answer names the epoch too. KAFKA-7415: an epoch has its entry before its first record. */
const KAFKA_2_0: KafkaBehaviour = {
  ...KAFKA_0_11,
  epochInReply: true,
  epochEntryAtElection: true,
};

/**
 * KIP-320 (2.1): fetches carry the leader epoch. KAFKA-7128 (2.0.1): a follower joining the ISR must reach the start of
 * the epoch. KIP-207 (2.2): a new leader responds with OFFSET_NOT_AVAILABLE. The cluster still had ZooKeeper, so this
 * generation shows its replication rules on today's controller.
 */
const KAFKA_2_7: KafkaBehaviour = {
  ...KAFKA_2_0,
  fetchEpochCheck: true,
  epochStartCheck: true,
  staleLatestOffset: false,
};

/**
 * KIP-841 (3.3): no fenced or stopping broker joins the ISR. KIP-903 (3.5): nor one of an earlier start. KAFKA-15021
 * (3.6): a smaller ISR is no new epoch. The KRaft controller does not heed the unclean setting yet (KAFKA-12670;
 * recorded on 3.6.2).
 */
const KAFKA_3_6: KafkaBehaviour = {
  ...KAFKA_2_7,
  eligibilityCheck: true,
  brokerEpochCheck: true,
  epochBumpOnShrink: false,
  uncleanElectionSetting: false,
};

/**
 * KAFKA-15583 (3.7): min.insync.replicas is capped at the number of replicas, and the high watermark does not advance
 * below it.
 */
const KAFKA_3_7: KafkaBehaviour = { ...KAFKA_3_6, strictMinIsr: true, uncappedMinIsr: false };

/**
 * KAFKA-12670 (3.9): the controller heeds the unclean setting. KAFKA-18723 and 18991 (3.9.1, 4.0.1): stale fetch
 * responses are rejected. KIP-966 is there and off, as in a new cluster of 4.0; its last known leader may be dead.
 */
const KAFKA_4_0: KafkaBehaviour = {
  ...KAFKA_4_4,
  eligibleLeaderReplicas: false,
  lastKnownLeaderAlive: false,
};

/**
 * The switches of each generation. From 4.1 on KIP-966 is on in new clusters, and a dead last
 * known leader is not elected (KAFKA-19522).
 */
export const GENERATIONS: Readonly<Record<GenerationName, KafkaBehaviour>> = {
  '0.10': KAFKA_0_10,
  '0.11': KAFKA_0_11,
  '2.0': KAFKA_2_0,
  '2.7': KAFKA_2_7,
  '3.6': KAFKA_3_6,
  '3.7': KAFKA_3_7,
  '4.0': KAFKA_4_0,
  '4.4': KAFKA_4_4,
};

/** The major and minor version of a release such as `3.7.1`. Null if the text is no version from 0.10 on. */
export function kafkaVersionOf(release: string): string | null {
  const match = /^v?(\d{1,2})(?:\.(\d{1,2}))?(?:\.\d+){0,2}$/.exec(release.trim());
  if (match === null) return null;
  const [major, minor] = [Number(match[1]), Number(match[2] ?? 0)];
  return major > 0 || minor >= 10 ? `${major}.${minor}` : null;
}

/** The generation of a Kafka version such as `3.6.2`: the newest one that is not newer. */
export function generationNameOf(version: string): GenerationName {
  const [major = 4, minor = 4] = version.split('.').map(Number);
  const name = GENERATION_NAMES.findLast((candidate) => {
    const [since = 0, patch = 0] = candidate.split('.').map(Number);
    return since < major || (since === major && patch <= minor);
  });
  // A new cluster of 4.1 behaves as one of 4.4.
  return major === 4 && minor > 0 ? '4.4' : (name ?? '0.10');
}

export function generationOf(version: string): KafkaBehaviour {
  return GENERATIONS[generationNameOf(version)];
}

/** The rules of a major and minor version. 3.9 has no generation of its own, but already heeds the unclean setting. */
export function behaviourOfRelease(version: string): KafkaBehaviour {
  return { ...generationOf(version), ...(version === '3.9' && { uncleanElectionSetting: true }) };
}

/** The release that had exactly these rules; undefined for a combination that none had. */
export function releaseOf(behaviour: KafkaBehaviour): GenerationName | undefined {
  const rules = Object.keys(KAFKA_0_10) as (keyof KafkaBehaviour)[];
  return GENERATION_NAMES.find((name) =>
    rules.every((rule) => (GENERATIONS[name][rule] ?? false) === (behaviour[rule] ?? false)),
  );
}
