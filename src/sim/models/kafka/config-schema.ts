import * as v from 'valibot';
import {
  BROKERS_MAX,
  PARTITIONS_MAX,
  CLUSTER_INTERVAL_MIN_MS,
  CLUSTER_TIME_MAX_MS,
  VOTERS_MAX,
  ZONE_NAME_MAX,
} from '#base/limits';
import { list, signed, text, whole } from '#base/input/schemas';
import { commonConfigEntries } from '../common/config';
import { initialClients } from './client-schemas';
import { topicSetup } from './topics/topic-setup';

/** How long something takes. */
const time = whole(0, CLUSTER_TIME_MAX_MS);
/** How often something is done, or tried again. */
const interval = whole(CLUSTER_INTERVAL_MIN_MS, CLUSTER_TIME_MAX_MS);

export const zoneSchema = text(ZONE_NAME_MAX, 1);

/** A voter of the controller quorum has one of the two: it is combined with a broker, or dedicated and in a zone. */
const voter = v.strictObject({
  broker: v.exactOptional(signed),
  zone: v.exactOptional(zoneSchema),
});

/** What older Kafka versions did differently. Switching one off shows why it is there. */
const behaviour = v.strictObject({
  /** A follower truncates its log to its own high watermark instead of asking for epochs (before KIP-101). */
  truncateByHighWatermark: v.boolean(),
  /** The leader's response on divergence names the epoch too, not only an offset (KIP-279). */
  epochInReply: v.boolean(),
  /** Fetch requests are checked for their leader epoch (KIP-320). */
  fetchEpochCheck: v.boolean(),
  /** While an ISR change is unconfirmed, the high watermark waits for the maximal ISR (KIP-497). */
  maximalIsr: v.boolean(),
  /** Broker epochs are compared when the ISR changes (KIP-903). */
  brokerEpochCheck: v.boolean(),
  /** Fenced and stopping brokers cannot join the ISR (KIP-841). */
  eligibilityCheck: v.boolean(),
  /** The high watermark does not advance while the ISR is below min.insync.replicas (KAFKA-15583). */
  strictMinIsr: v.boolean(),
  /** Eligible leader replicas are kept (KIP-966), as with eligible.leader.replicas.version=1. */
  eligibleLeaderReplicas: v.boolean(),
  /** The last known leader must be alive to be elected (KAFKA-19522). */
  lastKnownLeaderAlive: v.boolean(),
  /** A follower rejects fetch responses of an older epoch and batches newer than its fetch (KAFKA-18991, 18723). */
  staleFetchGuard: v.boolean(),
  /** A rejoining follower must reach the start of the current epoch (KAFKA-7128). */
  epochStartCheck: v.boolean(),
  /** The controller heeds unclean.leader.election.enable (KRaft before 3.9 did not: KAFKA-12670). */
  uncleanElectionSetting: v.boolean(),
  /** A new leader's epoch cache has an entry before the first record of the epoch (KAFKA-7415). */
  epochEntryAtElection: v.boolean(),
  /** A removal from the ISR by the controller begins a new leader epoch (before KAFKA-15021). */
  epochBumpOnShrink: v.boolean(),
  /** A shrink that the leader proposes begins a new leader epoch (KRaft before KAFKA-15021). */
  epochBumpOnProposal: v.boolean(),
  /** A leader does not cap min.insync.replicas at the number of replicas (before 3.7). */
  uncappedMinIsr: v.boolean(),
  /** A new leader reports its high watermark as the latest offset even if it may be stale (before KIP-207). */
  staleLatestOffset: v.boolean(),
  /** A fenced broker has no session, so its next incarnation registers at once (before 4.0). */
  fencingEndsSession: v.boolean(),
});

/** Kafka's settings under Kafka's names, and the model's delays for what Kafka leaves to machine and network. Times are ms. */
const settings = v.strictObject({
  /** Assignment of the partition: order is preference. Brokers that are not in it hold no replica. The default is `brokers`. */
  replicas: v.pipe(v.array(signed), v.maxLength(BROKERS_MAX), v.minLength(1), v.readonly()),
  /**
   * The topics. They take the place of `replicas`, `uncleanLeaderElection` and `minInsyncReplicas`. Absent: one
   * partition, t-0.
   */
  topics: v.exactOptional(v.pipe(v.array(topicSetup), v.readonly())),
  /** broker.rack of each broker, in the order of `brokers`. Absent: the brokers are in no zone. */
  zones: v.exactOptional(list(zoneSchema, BROKERS_MAX)),
  /**
   * The controller quorum. A voter has a `zone` if it is dedicated, or a `broker` if it is combined. Absent: one
   * controller, outside every zone.
   */
  voters: v.exactOptional(list(voter, VOTERS_MAX)),
  /**
   * replica.selector.class. Whether leaders send a consumer with a `client.rack` to a replica in that zone (FF-20).
   * It needs `zones`. Off when absent.
   */
  rackAwareReplicaSelector: v.exactOptional(v.boolean()),
  /**
   * How many log directories each broker has, 1 or 2, in the order of `brokers`. Directory 0 also holds the metadata
   * log. Absent: one each.
   */
  logDirs: v.exactOptional(list(signed, BROKERS_MAX)),
  /**
   * By broker id, the partitions that start in its directory 1, such as `{"2": ["orders-0"]}`. A broker that is not
   * named chooses by SF-3.
   */
  secondLogDir: v.exactOptional(v.record(v.string(), list(v.string(), PARTITIONS_MAX))),
  /** unclean.leader.election.enable. */
  uncleanLeaderElection: v.boolean(),
  /** auto.leader.rebalance.enable (OP-3). */
  autoLeaderRebalance: v.boolean(),
  /** leader.imbalance.check.interval.seconds. That name takes seconds, and this field ms. Five minutes if absent. */
  leaderImbalanceCheckIntervalMs: v.exactOptional(interval),
  /** The leader learns of the new topic first, so that no follower is backing off in the first frame. */
  startAtRest: v.boolean(),
  /** No message overtakes a late or lost one on the connection of a producer or consumer (PC-17). */
  orderedConnections: v.boolean(),
  /**
   * Records below the log start offset are gone, even inside a batch: a follower cannot fetch them (LS-6), and a
   * simulated producer cannot lose them.
   */
  exactLogStart: v.boolean(),
  /** replica.fetch.wait.max.ms. */
  replicaFetchWaitMaxMs: interval,
  /** replica.fetch.backoff.ms. */
  replicaFetchBackoffMs: interval,
  /** replica.socket.timeout.ms. */
  replicaSocketTimeoutMs: interval,
  /** broker.session.timeout.ms. The controller checks sessions eight times per timeout. */
  brokerSessionTimeoutMs: whole(8 * CLUSTER_INTERVAL_MIN_MS, CLUSTER_TIME_MAX_MS),
  /** broker.heartbeat.interval.ms. */
  brokerHeartbeatIntervalMs: interval,
  /** replica.high.watermark.checkpoint.interval.ms. */
  highWatermarkCheckpointIntervalMs: interval,
  /** request.timeout.ms of a broker's requests. */
  requestTimeoutMs: time,
  /** log.retention.check.interval.ms; five minutes if absent. */
  retentionCheckIntervalMs: v.exactOptional(interval),
  /** From a request to the controller until its records are committed. */
  commitMs: time,
  /** One way over any link. */
  linkMs: time,
  /** From the commit of a record to its arrival at each broker, in the order of `brokers`. */
  metadataMs: list(time, BROKERS_MAX),
  /** From the start of a process to its registration. */
  startMs: time,
  /** From a broker's registration until it asks to be unfenced. */
  recoveryMs: time,
  /** Up to so many ms are added to each delay, chosen by `seed`. */
  jitterMs: time,
  /** Chooses the jitter and the automatic placement of replicas. */
  seed: whole(0),
  /** Heartbeats, empty fetches and other background traffic become frames too. */
  showRoutine: v.boolean(),
  /**
   * The Kafka version that the run is called after, such as `3.9` or `3.9.0`. It chooses the switches that a file omits
   * from `behaviour`, and the defaults that differ between versions. Absent: 4.4.
   */
  version: v.exactOptional(text(8, 3)),
  /** Switches that restore single rules of older versions. */
  behaviour,
});

/** Without `kafka`, a run has Kafka's defaults. */
export const configSchema = v.strictObject({
  ...commonConfigEntries,
  kafka: v.exactOptional(settings),
  clients: v.exactOptional(initialClients),
});

export type KafkaBehaviour = Readonly<v.InferOutput<typeof behaviour>>;
export type KafkaSettings = Readonly<v.InferOutput<typeof settings>>;
export type KafkaConfig = Readonly<v.InferOutput<typeof configSchema>>;
