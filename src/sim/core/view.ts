import type { ClientsView } from './clients-view';
import type { ControllerView, Registration } from './controller-view';
import type {
  BrokerId,
  EndPoint,
  LeaderEpoch,
  Ms,
  NodeId,
  Offset,
  PartitionIndex,
  CommandNumber,
} from '#base/ids';
import type { MessageSummary } from './message-summary';
import type { Batch, Log, LogRecord, RecordSequence, RecordValue } from './log';
import type { Capabilities } from './capabilities';
import type { Why } from './why';
import type { QuorumView, ZoneView } from './zone-view';
import type { LogDirView, SlowIoView } from './log-dir-view';
import type { ThrottleView } from './throttle-view';

/**
 * A cluster's state in a form that is the same for every model, for drawing, explanations and invariants. A field that a model
 * lacks is null or empty. `L` is the type of the logs: whole (`Log`) in the worker, and a window (`LogWindow`) on the page.
 */
export interface ClusterView<L = Log> {
  readonly modelId: string;
  readonly capabilities: Capabilities;
  readonly nowMs: Ms;
  /** False until the cluster first starts, and while MiniKafka restarts the whole cluster. */
  readonly open: boolean;
  readonly settings: Settings;
  /** The brokers in ascending order of id, so that their lanes on the stage never change places. */
  readonly brokers: readonly BrokerView<L>[];
  readonly partition: PartitionView;
  /** The broker that serves ordinary reads. They end at its log end offset or the high watermark, whichever is lower. */
  readonly reader: BrokerId;
  /** The waiting acks=all requests. A long backlog lists only its oldest and newest (`WAITERS_LISTED`), and so does `messages`. */
  readonly waiters: readonly WaiterView[];
  readonly messages: readonly MessageView[];
  /** The hand-made produce requests with acks=0 that never reached a broker; absent if there is none. */
  readonly droppedRequests?: readonly CommandNumber[];
  /** How many waiting requests and messages the lists leave out; absent if they are complete. */
  readonly unlisted?: { readonly waiters: number; readonly messages: number };
  readonly timers: readonly TimerView[];
  readonly saved: SavedMetadata;
  readonly producers: readonly ProducerView[];
  /** The controller's state; null in a model without the `controller` capability. */
  readonly controller: ControllerView | null;
  /** The links with a fault: held, disconnected or delayed. Healthy links are not listed. */
  readonly links: readonly LinkView[];
  /** Absent until the run has a producer or a consumer. */
  readonly clients?: ClientsView;
  /** The availability zones; absent unless brokers or voters are assigned to zones. */
  readonly zones?: readonly ZoneView[];
  /** Absent unless the run names the controller's voters. */
  readonly quorum?: QuorumView;
  /** Absent unless the partition's replication is throttled. */
  readonly throttle?: ThrottleView;
}

/** The counters behind a broker's metrics. They start at 0 whenever its process starts, and a pause keeps them. */
export interface BrokerMeters {
  /** How many of this leader's proposals to shrink the ISR the controller has confirmed (LR-3). */
  readonly isrShrinks: number;
  readonly isrExpands: number;
  /** How many AlterPartition responses did not confirm their proposal, counting each retry (LR-2, LR-4 to LR-6). */
  readonly failedIsrUpdates: number;
  /** Waiting produce requests that ended in REQUEST_TIMED_OUT (PR-8). */
  readonly expiredProduces: number;
  /** How many followers' fetches waited at this broker until their maximum wait expired (FF-8). */
  readonly expiredFollowerFetches: number;
  /** The same for the fetches of simulated consumers (CC-3). */
  readonly expiredConsumerFetches: number;
}

/** The metadata that a broker has applied, from which it responds to clients. */
export interface AppliedMetadata {
  readonly partition: Registration | null;
  /** Registered brokers that are fenced, ascending. */
  readonly fenced: readonly BrokerId[];
  readonly minInsyncReplicas: number;
}

/** `held`: messages wait on the link. `cut`: it is disconnected, and loses its messages unless it `holds` them. */
export type LinkState = 'open' | 'held' | 'cut';

/** One direction of a link that is held, disconnected or delayed. */
export interface LinkView {
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly state: LinkState;
  readonly delayMs: Ms | null;
  /** Present if the link has no fault of its own, and is disconnected by a zone partition. */
  readonly byZone?: true;
  /** Set only with `cut`, for an outage: messages wait until the outage ends or their request times out, instead of being lost. */
  readonly holds?: true;
}

/** The leader's view of one follower. */
export interface FollowerView {
  readonly brokerId: BrokerId;
  /** The follower's last fetch offset; null if it has not fetched in this leader epoch. */
  readonly logEndOffset: Offset | null;
  readonly lastCaughtUpMs: Ms;
  readonly lastFetchMs: Ms;
  /** The leader epoch of the follower's last fetch; null if it has not fetched. */
  readonly leaderEpoch: LeaderEpoch | null;
}

/** A follower's fetch that waits at the leader until there is something new to return, or until its deadline. */
export interface ParkedFetchView {
  readonly follower: BrokerId;
  readonly fetchOffset: Offset;
  /** The leader epoch in the fetch request. */
  readonly leaderEpoch: LeaderEpoch;
  readonly deadlineMs: Ms;
}

/** An ISR change that a leader has proposed to the controller, and that is still pending. */
interface ProposalView {
  readonly change: 'shrink' | 'expand';
  readonly isr: readonly BrokerId[];
}

/** The settings that rules compare values with. A setting that the model lacks is null. */
export interface Settings {
  readonly minInsyncReplicas: number;
  readonly replicaLagTimeMaxMs: Ms;
  /** How many records a follower may lag and stay in the ISR (replica.lag.max.messages, before Kafka 0.9). */
  readonly replicaLagMaxOffsets: number | null;
  readonly replicaFetchMaxBytes: number;
}

/** One broker and its replica of the partition. */
export interface BrokerView<L = Log> {
  readonly brokerId: BrokerId;
  readonly state: 'running' | 'paused' | 'crashed' | 'stopped';
  readonly log: L;
  /** This replica's own high watermark. Without a controller, all replicas share one. */
  readonly highWatermark: Offset;
  /**
   * The leader and leader epoch that this broker knows, which can be stale. Null without a controller, and while the broker is
   * down.
   */
  readonly believes: { readonly leader: BrokerId | null; readonly leaderEpoch: LeaderEpoch } | null;
  /** When this follower last fetched, according to its leader; null if it never did. */
  readonly lastFetchMs: Ms | null;
  /** When this follower was last known to be caught up with the leader; null if the model does not track that. */
  readonly lastCaughtUpMs: Ms | null;
  readonly leaderEpochStartOffset: Offset | null;
  /** Further state of the broker; null in a model that has none. */
  readonly internals: BrokerInternals | null;
  /** The first offset that can be read; absent until it first advances. `log` still holds the deleted records below that offset. */
  readonly logStartOffset?: number | undefined;
  /**
   * The records below this offset are known to be on disk, after a clean shutdown or because they survived a power failure. The
   * others have not been flushed. Absent means 0.
   */
  readonly flushedOffset?: Offset | undefined;
  /** The broker's log directories; absent if it has only one, which never had a fault. */
  readonly logDirs?: readonly LogDirView[] | undefined;
  /** The index of the log directory that holds the broker's replica; absent with only one directory, and without a replica. */
  readonly logDir?: number | undefined;
  /** Present only while this replica waits for a slow log directory. */
  readonly slowIo?: SlowIoView | undefined;
  /** Present while the broker's fetcher has marked the partition as failed after an error (SF-10). */
  readonly isDroppedByFetcher?: boolean | undefined;
}

/** A broker's state apart from its log, in a model with a controller. */
export interface BrokerInternals {
  readonly role: 'leader' | 'follower' | 'none';
  readonly partitionEpoch: number;
  /** The offset up to which the broker has applied the metadata log, exclusive. */
  readonly metadataOffset: number;
  readonly brokerEpoch: number;
  readonly checkpointedHighWatermark: Offset;
  readonly cleanShutdown: boolean;
  readonly epochs: readonly { readonly epoch: LeaderEpoch; readonly startOffset: Offset }[];
  /** The committed ISR as this broker knows it. Like `proposal` and `followers`, it matters only while the broker leads. */
  readonly isr: readonly BrokerId[];
  readonly proposal: ProposalView | null;
  /** While this broker leads: the maximal ISR, whose members the high watermark waits for. */
  readonly maximalIsr: readonly BrokerId[];
  /** The followers outside the maximal ISR that may join it. The high watermark waits for them while they keep up (HW-5). */
  readonly isrCandidates: readonly BrokerId[];
  /** Present if this broker does not cap min.insync.replicas at the number of replicas, as before Kafka 3.7. */
  readonly uncappedMinIsr?: true | undefined;
  /** Whether this broker keeps the high watermark from advancing while the ISR is smaller than min.insync.replicas. */
  readonly strictMinIsr?: boolean;
  readonly followers: readonly FollowerView[];
  /** The followers' fetches that wait at this broker for something new to return, in the order of their arrival. */
  readonly parked: readonly ParkedFetchView[];
  /** How many fetches of simulated consumers wait at this broker; absent if none does. */
  readonly parkedConsumers?: number | undefined;
  readonly minInsyncReplicas: number;
  readonly applied: AppliedMetadata | null;
  readonly meters: BrokerMeters;
  /** How many acks=all requests wait at this leader. */
  readonly waiting: number;
  /**
   * How far this follower's LEO is below the high watermark in the last successful fetch response, at least 0. Null if its current
   * fetch state has had no such response.
   */
  readonly fetchLag: Offset | null;
  /** Whether this follower has stopped fetching until a new leader epoch begins (FF-13, SF-10). */
  readonly fetchFailed: boolean;
  /** Whether this follower has sent a fetch that has no response yet. */
  readonly awaitsFetchResponse?: boolean;
  /** The broker to which this follower has sent a fetch for the partition, until the response arrives or the request times out. */
  readonly fetchSentTo?: BrokerId | undefined;
  /** How many producer ids the replica holds producer state for. */
  readonly producerIds: number;
}

/** The partition's official state. In a model with a controller, that is what the controller has registered. */
export interface PartitionView {
  readonly leader: BrokerId | null;
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: number | null;
  /** Committed ISR, ascending. */
  readonly isr: readonly BrokerId[];
  /**
   * The registered leader's maximal ISR, ascending. It is smaller than the ISR only if the maximal ISR rule is switched off. Null
   * if it equals both the leader's and the controller's ISR, and if there is no leader.
   */
  readonly maximalIsr: readonly BrokerId[] | null;
  /** Null if the model has no eligible leader replicas (ELR), or if they are switched off. */
  readonly eligibleLeaderReplicas: readonly BrokerId[] | null;
  readonly lastKnownLeader: BrokerId | null;
  /** Whether the leader recovery state is RECOVERING; null in a model without that state. */
  readonly recovering: boolean | null;
  /** Brokers that hold a replica, in assignment order. */
  readonly replicas: readonly BrokerId[];
  /** The leader's high watermark, exclusive. */
  readonly highWatermark: Offset;
  /** The replicas that a reassignment is adding; absent if there are none. They are in `replicas` too. */
  readonly adding?: readonly BrokerId[];
  /** The replicas that a reassignment is removing; absent if there are none. They are still in `replicas`. */
  readonly removing?: readonly BrokerId[];
  /** The replicas whose log directory the controller knows to be offline; absent if there are none. */
  readonly inOfflineLogDir?: readonly BrokerId[];
}

/** An acks=all request that waits at the leader for its records to be replicated. */
export interface WaiterView {
  readonly request: CommandNumber;
  readonly target: Offset;
  /** The broker at which the request waits. */
  readonly broker: BrokerId;
  /** The brokers whose logs must reach `target`; null if the request waits for the high watermark instead. */
  readonly captured: readonly BrokerId[] | null;
  readonly deadlineMs: Ms | null;
  /** Present if the request is a retry of a batch that was already in the log. */
  readonly isDuplicate?: true;
}

/** A request or response in flight; only with the `network` capability. */
export interface MessageView {
  readonly id: number;
  readonly kind: string;
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly sentMs: Ms;
  /** When the message arrives; null while it is held. A paused receiver handles it on resuming. */
  readonly dueMs: Ms | null;
  readonly summary: MessageSummary;
  /** The first records in the message, or those that a produce response refers to; at most `MESSAGE_RECORDS_SHOWN`. */
  readonly records: readonly CarriedRecord[];
  /** The leader epoch in this request, or in the request of this response; null or absent if the request has none. */
  readonly requestLeaderEpoch?: LeaderEpoch | null;
  readonly handling?: Handling | undefined;
  /** The name of the producer or consumer at the `client` end; absent for a hand-made request. */
  readonly client?: string;
  /** Set on a client's background traffic: metadata requests, fetches and empty responses that repeat while nothing happens. */
  readonly background?: boolean;
  /** The id of an earlier message on the same connection, while this message is overdue because that one has not arrived. */
  readonly behind?: number;
  /** Set in a frame's view if an earlier message on the same connection was lost, so that this message cannot be delivered. */
  readonly isUndeliverable?: true;
  /**
   * The message's content for each partition. Absent in a run with one partition, and on a message about a whole broker. The
   * fields above repeat the most informative part.
   */
  readonly parts?: readonly MessagePart[];
}

/** How the receiver handled the request that a response belongs to. This is only for display: Kafka sends none of it. */
export interface Handling {
  /** The summary of the request, for an AlterPartition request or a consumer's fetch. */
  readonly request?: MessageSummary | undefined;
  /** The rule that rejected the request, or that accepted its leader epoch. */
  readonly why?: Why | undefined;
  /** The offset at which a produce request's batch is stored, if the request failed after its append. */
  readonly appendedAt?: Offset;
  /** How many records the response brings to a consumer, or how many a rejected produce request had. */
  readonly recordCount?: number;
}

/** What a message says about one partition. */
export interface MessagePart extends Pick<MessageView, 'summary' | 'records' | 'handling'> {
  readonly partition: PartitionIndex;
  readonly requestLeaderEpoch: LeaderEpoch | null;
}

/** A record inside a message. In a produce request, it has no offset and no leader epoch yet. */
export interface CarriedRecord {
  readonly value: RecordValue;
  readonly offset: Offset | null;
  readonly leaderEpoch: LeaderEpoch | null;
  /** The record's producer id and sequence number. Absent without idempotence, and in a response to a consumer. */
  readonly producer?: RecordSequence;
}

/** A running timer; only with the `network` capability. */
export interface TimerView {
  readonly owner: NodeId;
  readonly name: string;
  readonly dueMs: Ms;
}

/** The metadata that survives a restart of the whole cluster, along with the logs. */
export interface SavedMetadata {
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly producerNames: readonly {
    readonly name: string;
    readonly producerId: number;
    readonly producerEpoch: number;
  }[];
}

/** The partition's producer state for one producer id. */
export interface ProducerView {
  readonly producerId: number;
  readonly fenceEpoch: number;
  readonly producerEpoch: number | null;
  readonly lastSequence: number | null;
}

/** A record in a window of a log. */
export interface WindowRecord extends LogRecord {
  /** The record's producer id and sequence number; absent without idempotence. */
  readonly producer?: RecordSequence;
}

/** The view that the page gets with each frame. */
export type FrameView = ClusterView<LogWindow>;

/** A view's zones and controller quorum. */
export type TopologyView = Pick<ClusterView, 'zones' | 'quorum'>;

/** What a whole log and a window of one have in common. The end is exclusive. */
export interface LogEnd {
  readonly endOffset: Offset;
}

/** The part of a log that is sent to the page: a limited number of records from offset `from`, and the whole log's end offset. */
export interface LogWindow {
  readonly from: Offset;
  readonly records: readonly WindowRecord[];
  readonly endOffset: Offset;
}

/** The status of a produce request. `lost` was acknowledged and is not in the log of the newest leader. */
export type ProduceStatus =
  | 'pending'
  | 'acknowledged'
  | 'refused'
  | 'fenced'
  | 'unknown'
  | 'unanswered'
  | 'lost';

/** A produce request from its sending to its outcome. */
export interface TrackedProduce {
  readonly request: CommandNumber;
  readonly values: readonly RecordValue[];
  readonly acks: string;
  /** The broker that the request was sent to; null in a model without a network. */
  readonly broker: BrokerId | null;
  readonly status: ProduceStatus;
  readonly error: string | null;
  readonly baseOffset: Offset | null;
  readonly nextOffset: Offset | null;
  readonly duplicate: boolean;
  /** The batch that was stored for the request, by which it is recognised in any log; absent before the append. */
  readonly batch?: Batch | undefined;
  /** How many times the request has changed between acknowledged and lost, as leaders changed; absent if it never has. */
  readonly turns?: number;
  /** Whether the request is a duplicate of a batch that an earlier request already counts as written. */
  readonly isRepeat?: boolean;
  /** How many of the batch's first records were deleted on purpose, and so cannot be lost; absent if none was. */
  readonly deleted?: number;
  /** For a request with acks=0: whether the newest leader lacks its records. The status stays `unanswered` either way. */
  readonly isSentAndLost?: boolean;
}

export function brokerOf<L>(
  view: ClusterView<L>,
  brokerId: BrokerId | null,
): BrokerView<L> | undefined {
  for (const broker of view.brokers) if (broker.brokerId === brokerId) return broker;
  return undefined;
}

/** Whether a process is running or paused, as opposed to crashed or stopped. */
export function isUp(state: BrokerView['state'] | undefined): boolean {
  return state === 'running' || state === 'paused';
}

/** One direction of a link; undefined while it is healthy. */
export function linkOf(
  { links }: { readonly links: readonly LinkView[] },
  from: EndPoint,
  to: EndPoint,
): LinkView | undefined {
  for (const link of links) if (link.from === from && link.to === to) return link;
  return undefined;
}

/** The registered leader, if that broker knows that it leads in the current leader epoch; otherwise null. */
export function establishedLeader(view: ClusterView): BrokerView | null {
  const { leader, leaderEpoch } = view.partition;
  const broker = brokerOf(view, leader);
  if (broker === undefined) return null;
  const { believes } = broker;
  // Without a network, a leader knows of its election at once. With one, `believes` is null while the broker is down.
  if (believes === null) return view.capabilities.network ? null : broker;
  return believes.leader === leader && believes.leaderEpoch === leaderEpoch ? broker : null;
}

/** The registered min.insync.replicas, capped at the number of replicas if the model caps it. */
export function effectiveMinIsrOf(view: ClusterView<unknown>): number {
  const { minInsyncReplicas } = view.settings;
  const isCapped = view.capabilities.cappedMinIsr;
  return isCapped ? Math.min(minInsyncReplicas, view.partition.replicas.length) : minInsyncReplicas;
}

/** A leader's own min.insync.replicas, capped at the number of replicas since Kafka 3.7 (P.effectiveMinIsr). */
export function leaderMinIsrOf({
  minInsyncReplicas,
  uncappedMinIsr,
  followers,
}: BrokerInternals): number {
  return Math.min(minInsyncReplicas, uncappedMinIsr ? Infinity : followers.length + 1);
}

/** How many produce requests wait, whether or not the view lists them. */
export function waiterCount({ waiters, unlisted }: ClusterView<unknown>): number {
  return waiters.length + (unlisted?.waiters ?? 0);
}

/** The followers whose positions limit a leader's high watermark: its maximal ISR, and those that may join it while they keep up. */
export function countedFollowers(
  { nowMs, settings }: ClusterView<unknown>,
  { log }: BrokerView<LogEnd>,
  own: BrokerInternals,
): BrokerInternals['followers'] {
  return own.followers.filter(
    ({ brokerId, logEndOffset, lastCaughtUpMs }) =>
      own.maximalIsr.includes(brokerId) ||
      (own.isrCandidates.includes(brokerId) &&
        (logEndOffset === log.endOffset || nowMs - lastCaughtUpMs <= settings.replicaLagTimeMaxMs)),
  );
}
