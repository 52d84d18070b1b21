import type { KafkaConfig, KafkaSettings } from './config-schema';
import type { BrokerId, LeaderEpoch, Ms, Offset, PartitionIndex, CommandNumber } from '#base/ids';
import type { Batch, Log, ProducerStamp, RecordValue } from '#sim/core/log';
import type { ControllerMeters, MetadataRecord } from '#sim/core/controller-view';
import type { BrokerMeters, LinkView } from '#sim/core/view';
import type { ClientsState } from './clients/state';
import type { MetadataImage } from './metadata-image';
import type { FetchRequest } from './protocol';
import type { InFlight } from './in-flight';
import type { WaitingRequests } from './waiting-requests';
import type { Layout } from './topics/layout';
import type { Topology } from './zones/state';
import type { Storage } from './disks/state';
import type { Quota } from './throttle/state';

/**
 * A cluster of Apache Kafka. Plain data; every change makes new
 * objects. Sets of brokers are ascending.
 */
export interface KafkaState {
  readonly config: KafkaConfig;
  readonly settings: KafkaSettings;
  readonly layout: Layout;
  /** The partition that rules read and change (topics/scope.ts). It is 0 in the state of every frame. */
  readonly scope: PartitionIndex;
  readonly nowMs: Ms;
  readonly open: boolean;
  readonly nextMessageId: number;
  readonly controller: ControllerState;
  /** Ascending by id. */
  readonly brokers: readonly BrokerState[];
  /** For each partition, what each broker has of it, in the order of `brokers`. */
  readonly replicas: readonly (readonly ReplicaState[])[];
  readonly inFlight: InFlight;
  readonly links: readonly LinkView[];
  /** Absent until the first producer or consumer is created. */
  readonly clients?: ClientsState | undefined;
  /** Absent unless the configuration has zones or voters. */
  readonly topology?: Topology | undefined;
  /** The hand-made produce requests with acks=0 that never reached a broker. No rule reads them. */
  readonly droppedRequests: readonly CommandNumber[];
}

/** The controller: what it registered, and what only it remembers of the brokers' sessions. */
export interface ControllerState {
  readonly process: 'running' | 'paused' | 'crashed';
  /** All records so far, applied; what brokers are sent. */
  readonly image: MetadataImage;
  /** The newest records of the metadata log, at most `METADATA_RECORDS_KEPT`, oldest first. */
  readonly records: readonly MetadataRecord[];
  /** The record that holds each partition's current registration. */
  readonly registrations: readonly MetadataRecord[];
  /** When the newest record is committed and may be sent. */
  readonly committedMs: Ms;
  readonly sessions: readonly Session[];
  readonly sessionCheckMs: Ms;
  readonly uncleanElectionMs: Ms;
  /** The next periodic preferred election; null without auto.leader.rebalance.enable. */
  readonly preferredElectionMs: Ms | null;
  readonly meters: ControllerMeters;
}

/** Soft state of the controller about one broker (BHM, BHT). */
export interface Session {
  readonly brokerId: BrokerId;
  readonly brokerEpoch: number;
  readonly contactMs: Ms;
  readonly metadataOffset: number;
  readonly shutdownOffset: number | null;
}

/** One broker's process. */
export interface BrokerState {
  readonly brokerId: BrokerId;
  readonly process: 'running' | 'paused' | 'crashed' | 'stopped';
  readonly lifecycle: 'down' | 'starting' | 'recovery' | 'running' | 'pendingShutdown';
  readonly incarnation: number;
  /** Of the current registration; -1 before. */
  readonly brokerEpoch: number;
  readonly image: MetadataImage;
  readonly timers: BrokerTimers;
  /** How long this start takes from registration to the wish to be unfenced. */
  readonly recoveryMs: Ms;
  /** When the heartbeat was sent that has no answer yet. */
  readonly heartbeatSentMs: Ms | null;
  /** How often it has asked to stop. */
  readonly shutdownAsks: number;
  /** The broker epoch in the clean-shutdown file, or null where there is none. It survives the process. */
  readonly cleanShutdown: number | null;
  /** What the clean-shutdown file said at this start; -1: there was none (RG-1). */
  readonly previousBrokerEpoch: number;
  readonly meters: BrokerMeters;
  /** Absent if it has one log directory, which never had a fault. */
  readonly storage?: Storage | undefined;
  readonly quota: Quota;
}

/** What survives the process, of one replica. */
export interface Disk {
  readonly log: Log;
  readonly epochs: readonly EpochEntry[];
  readonly producers: readonly ProducerEntry[];
  /** Null: no entry, which counts as 0. */
  readonly checkpointedHighWatermark: Offset | null;
  /** Absent until the log start offset first moves. `log` still holds the deleted records, but nobody can read them. */
  readonly logStart?: LogStart | undefined;
  /** When a record was last appended, which decides whether the segment has expired (LS-7). */
  readonly lastAppendMs?: Ms | undefined;
  /**
   * The records below it are known to be flushed. No rule reads it. A restart does not raise it, just as
   * LogLoader.recoverLog does not advance the recovery point after a crash.
   */
  readonly flushedOffset: Offset;
  /** Only on a broker with two log directories: the one that holds it (SF-3). */
  readonly logDir?: number | undefined;
}

/** Where a replica's log starts (LS-1), and the two values from which a restart recovers that (LS-8). */
export interface LogStart {
  readonly offset: Offset;
  readonly checkpointed: Offset;
  /** The base offset of the log's only segment. */
  readonly segmentOffset: Offset;
}

/** An entry of the leader epoch cache (LEC): both columns strictly increasing. */
export interface EpochEntry {
  readonly epoch: LeaderEpoch;
  readonly startOffset: Offset;
}

/** What is remembered of an idempotent producer (PSM): its epoch and its last batches, at most five. */
export interface ProducerEntry {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly batches: readonly ProducedBatch[];
}

/** One remembered batch; sequences inclusive, `nextOffset` exclusive. */
interface ProducedBatch {
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
}

/** What a broker holds and believes of a partition (P). On a broker that is not assigned to it, this stays empty. */
export interface ReplicaState {
  readonly brokerId: BrokerId;
  readonly disk: Disk;
  readonly highWatermark: Offset;
  readonly leader: BrokerId | null;
  /** -1 before the first metadata. */
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: number;
  /** The value in the log's own configuration; it follows the image's a moment later (0.4). */
  readonly minInsyncReplicas: number;
  /** Only while it leads, as far as it knows. */
  readonly leading: Leading | null;
  /** Only while it follows. */
  readonly fetcher: Fetcher | null;
  /** Its proposal to the controller that is not answered yet (APM): one at a time. */
  readonly alter: AlterSlot | null;
}

/** A leader's own state of its partition (P, PS). */
export interface Leading {
  readonly epochStartOffset: Offset;
  /** Committed ISR. */
  readonly isr: readonly BrokerId[];
  readonly proposal: Proposal | null;
  readonly remotes: readonly Remote[];
  readonly waiters: WaitingRequests<Waiter>;
  readonly parked: readonly ParkedFetch[];
  readonly deletions: WaitingRequests<Deletion>;
}

/** A DeleteRecords request that waits for the followers (LS-3). */
export interface Deletion {
  readonly request: CommandNumber;
  /** The records below it are deleted. */
  readonly requiredOffset: Offset;
  readonly deadlineMs: Ms;
}

/** An ISR change in flight (ST-3): the set that was asked for, and whom it adds. */
interface Proposal {
  readonly id: number;
  readonly change: 'shrink' | 'expand';
  readonly isr: readonly BrokerId[];
}

/** What the leader knows of one follower. */
export interface Remote {
  readonly brokerId: BrokerId;
  /** -1: has not fetched in this leadership. */
  readonly logEndOffset: Offset;
  readonly lastFetchLeaderLogEndOffset: Offset;
  readonly lastFetchMs: Ms;
  readonly lastCaughtUpMs: Ms;
  /** Broker epoch of its last fetch, or null. */
  readonly brokerEpoch: number | null;
  /** Leader epoch of its last fetch, or null; moved on with the leader's where that stays (BL-2). */
  readonly leaderEpoch: LeaderEpoch | null;
  /** The log start offset in its last fetch. */
  readonly logStartOffset: Offset;
}

/** An acks=all produce in the purgatory (DP). */
export interface Waiter {
  readonly request: CommandNumber;
  readonly values: readonly RecordValue[];
  readonly baseOffset: Offset;
  readonly requiredOffset: Offset;
  readonly deadlineMs: Ms;
  readonly duplicate: boolean;
  /** Of a duplicate: the batch that it repeats, as the leader had it when it recognised it. */
  readonly original?: Batch | undefined;
  readonly producer?: ProducerStamp | null;
  /** The simulated producer that sent it. */
  readonly client?: string | undefined;
}

/** A follower's fetch in the purgatory (DF). */
export interface ParkedFetch {
  readonly request: FetchRequest;
  readonly deadlineMs: Ms;
}

/** A follower's fetching (AbstractFetcherThread). */
export interface Fetcher {
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  /** When to fetch next; null while a request is on its way, or when it has failed for good. */
  readonly dueMs: Ms | null;
  /** The request that is not answered yet. */
  readonly inFlight: {
    readonly id: number;
    readonly sentMs: Ms;
    readonly to: BrokerId;
    /** The request was sent for other partitions, which have moved to another leader since (MP-4). */
    readonly isInherited: boolean;
    /** The response has arrived, and waits for a slow log directory (SF-8). */
    readonly isAnswered: boolean;
  } | null;
  /** Length of the back-off that this fetch state still carries (FF-11). */
  readonly backoffMs: Ms | null;
  readonly failed: boolean;
  /** It failed in the fetcher (SF-10), which then ignores the response to a request in flight, too. */
  readonly isDropped: boolean;
  /** High watermark of the last good reply less the own LEO then, at least 0; null: none yet (FF-13). */
  readonly lag: Offset | null;
  /** Whether a fetch carries the last fetched epoch: always, but once a term before KIP-279, never before KIP-101. */
  readonly sendsEpoch: boolean;
}

/** An AlterPartition request (AP-1), and when it is sent again. */
interface AlterSlot {
  readonly proposalId: number;
  readonly isr: readonly { readonly brokerId: BrokerId; readonly brokerEpoch: number }[];
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: number;
  /**
   * Its last transmission. An answer to an earlier one went to a connection that is closed. Null while it waits for the
   * response to another partition's request (MP-7).
   */
  readonly requestId: number | null;
  readonly retryMs: Ms | null;
}

/** When a broker's timers fire next; null: not running. */
export interface BrokerTimers {
  readonly heartbeatMs: Ms | null;
  readonly isrCheckMs: Ms | null;
  readonly checkpointMs: Ms | null;
  readonly registerMs: Ms | null;
  readonly unfenceMs: Ms | null;
  /** It starts when the broker learns that a topic sets retention.ms. */
  readonly retentionCheckMs: Ms | null;
}

/** The broker with this id; throws for an id that the cluster does not have, which is our bug. */
export function brokerState(state: KafkaState, brokerId: BrokerId): BrokerState {
  return ofBroker(state, state.brokers, brokerId);
}

function ofBroker<Item>(state: KafkaState, items: readonly Item[], brokerId: BrokerId): Item {
  const item = items[placeOf(state, brokerId)];
  if (item === undefined) throw new Error(`there is no broker ${brokerId}`);
  return item;
}

/** Where a broker is in `brokers`, and in each list of `replicas`. */
function placeOf({ layout }: KafkaState, brokerId: BrokerId): number {
  // V8 inlines this loop, whereas `indexOf` is a call, and every rule looks up brokers.
  const { brokers } = layout;
  for (let place = 0; place < brokers.length; place += 1)
    if (brokers[place] === brokerId) return place;
  return -1;
}

/** What each broker has of the partition in scope. */
export function replicasOf({ replicas, scope }: KafkaState): readonly ReplicaState[] {
  const found = replicas[scope];
  if (found === undefined) throw new Error(`there is no partition ${scope}`);
  return found;
}

/** What this broker has of the partition in scope; throws as `brokerState` does. */
export function replicaState(state: KafkaState, brokerId: BrokerId): ReplicaState {
  return ofBroker(state, replicasOf(state), brokerId);
}

/** What this broker has of each partition. */
export function replicasOn(state: KafkaState, brokerId: BrokerId): readonly ReplicaState[] {
  // This runs for most messages, and `flatMap` is many times slower.
  const place = placeOf(state, brokerId);
  const own: ReplicaState[] = [];
  for (const all of state.replicas) if (all[place] !== undefined) own.push(all[place]);
  return own;
}

/** The first offset of a replica that can be read. */
export function logStartOf({ logStart }: Disk): Offset {
  return logStart?.offset ?? 0;
}

/** Whether the broker's process exists: it may be paused. */
export function isAlive(broker: BrokerState): boolean {
  return broker.process === 'running' || broker.process === 'paused';
}

/** The ISR that the high watermark and waiting writes count with (ST-3). */
export function maximalIsr(leading: Leading, counts: { maximal: boolean }): readonly BrokerId[] {
  const { proposal, isr } = leading;
  if (proposal === null) return isr;
  if (!counts.maximal) return proposal.isr;
  return proposal.change === 'expand' ? proposal.isr : isr;
}

/** min.insync.replicas as it counts: never more than there are replicas. */
export function effectiveMinIsr(minInsyncReplicas: number, replicas: number): number {
  return Math.min(minInsyncReplicas, replicas);
}

/** A set of brokers, ascending. */
export function sorted(brokers: Iterable<BrokerId>): readonly BrokerId[] {
  return [...new Set(brokers)].sort((one, other) => one - other);
}

/** Whether two ascending sets are the same. */
export function sameSet(one: readonly BrokerId[], other: readonly BrokerId[]): boolean {
  return one.length === other.length && one.every((broker, index) => broker === other[index]);
}
