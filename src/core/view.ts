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
} from './ids';
import type { MessageSummary } from './message-summary';
import type { Batch, Log, LogRecord, RecordSequence, RecordValue } from './log';
import type { Capabilities } from './capabilities';
import type { Why } from './why';
import type { QuorumView, ZoneView } from './zone-view';
import type { LogDirView, SlowIoView } from './log-dir-view';
import type { ThrottleView } from './throttle-view';

/**
 * A cluster as it can be drawn, questioned and checked, whatever the model. Where a model has no such thing the
 * field is null or empty. `L` is how logs are held: whole (`Log`) in the worker, a window (`LogWindow`) on the page.
 */
export interface ClusterView<L = Log> {
  readonly modelId: string;
  readonly capabilities: Capabilities;
  readonly nowMs: Ms;
  /** False between the closing and the opening of a restart. */
  readonly open: boolean;
  readonly settings: Settings;
  /** Ascending by id; lanes never change places. */
  readonly brokers: readonly BrokerView<L>[];
  readonly partition: PartitionView;
  /** Broker whose log answers ordinary reads; reads end at the lower of its log end and the high watermark. */
  readonly reader: BrokerId;
  /** Of a long backlog, only both ends are listed (`WAITERS_LISTED`, `MESSAGES_LISTED`). */
  readonly waiters: readonly WaiterView[];
  readonly messages: readonly MessageView[];
  /** How many more of each there are; absent for none. */
  readonly unlisted?: { readonly waiters: number; readonly messages: number };
  readonly timers: readonly TimerView[];
  readonly saved: SavedMetadata;
  readonly producers: readonly ProducerView[];
  /** Null without the `controller` capability. */
  readonly controller: ControllerView | null;
  /** Links that are not simply open. */
  readonly links: readonly LinkView[];
  /** Absent until the run has a producer or a consumer. */
  readonly clients?: ClientsView;
  /** Absent unless brokers or voters are in zones. */
  readonly zones?: readonly ZoneView[];
  /** Absent unless the run names the controller's voters. */
  readonly quorum?: QuorumView;
  /** Absent unless the partition's replication is throttled. */
  readonly throttle?: ThrottleView;
}

/** What a broker's process has counted since it started; a pause keeps the counts. */
export interface BrokerMeters {
  /** Proposals that this leader's answer from the controller settled (LR-3). */
  readonly isrShrinks: number;
  readonly isrExpands: number;
  /** Answers that did not settle the proposal they belong to, each retry included (LR-2, LR-4 to LR-6). */
  readonly failedIsrUpdates: number;
  /** Waiting produce requests that ended in REQUEST_TIMED_OUT (PR-8). */
  readonly expiredProduces: number;
  /** Followers' long polls whose time was over (FF-8). */
  readonly expiredFollowerFetches: number;
}

/** The metadata that a broker has applied: what it answers clients from. Null before it has any. */
export interface AppliedMetadata {
  readonly partition: Registration | null;
  /** Registered brokers that are fenced, ascending. */
  readonly fenced: readonly BrokerId[];
  readonly minInsyncReplicas: number;
}

/** `held`: messages wait on the link. `cut`: it is disconnected, and loses its messages unless it `holds` them. */
export type LinkState = 'open' | 'held' | 'cut';

/** One direction of a link that is not simply open. */
export interface LinkView {
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly state: LinkState;
  readonly delayMs: Ms | null;
  /** Present if the link has no fault of its own, and is disconnected by a zone partition. */
  readonly byZone?: true;
  /** Only with `cut`: an outage, in which messages wait until it ends or their request times out. */
  readonly holds?: true;
}

/** What a leader keeps of one follower. */
export interface FollowerView {
  readonly brokerId: BrokerId;
  /** The offset it last fetched from; null when it has not fetched in this leadership. */
  readonly logEndOffset: Offset | null;
  readonly lastCaughtUpMs: Ms;
  readonly lastFetchMs: Ms;
  /** Epoch of the leadership that this position is known in: its last fetch's; null when it has not fetched. */
  readonly leaderEpoch: LeaderEpoch | null;
}

/** A follower's fetch that a leader answers when there is something to tell, at the latest at its deadline. */
export interface ParkedFetchView {
  readonly follower: BrokerId;
  readonly fetchOffset: Offset;
  /** The leader epoch that it names. */
  readonly leaderEpoch: LeaderEpoch;
  readonly deadlineMs: Ms;
}

/** An ISR that a leader asked for and that is not settled yet. */
interface ProposalView {
  readonly change: 'shrink' | 'expand';
  readonly isr: readonly BrokerId[];
}

/** The settings that rules compare with. Null: the model has no such setting. */
export interface Settings {
  readonly minInsyncReplicas: number;
  readonly replicaLagTimeMaxMs: Ms;
  /** The offset cap (replica.lag.max.messages, before Kafka 0.9). */
  readonly replicaLagMaxOffsets: number | null;
  readonly replicaFetchMaxBytes: number;
}

/** One broker and its replica of the partition. */
export interface BrokerView<L = Log> {
  readonly brokerId: BrokerId;
  readonly state: 'running' | 'paused' | 'crashed' | 'stopped';
  readonly log: L;
  /** What this replica knows of the high watermark; without a controller, all replicas share one. */
  readonly highWatermark: Offset;
  /** Leader and epoch this broker believes in; null without a controller. */
  readonly believes: { readonly leader: BrokerId | null; readonly leaderEpoch: LeaderEpoch } | null;
  /** When it last fetched, as its leader knows; null when it never did. */
  readonly lastFetchMs: Ms | null;
  /** When it was last provably at the leader's end; null where the model has no such time. */
  readonly lastCaughtUpMs: Ms | null;
  readonly leaderEpochStartOffset: Offset | null;
  /** Null where a model has no more to show than the fields above. */
  readonly internals: BrokerInternals | null;
  /** The first offset that can be read; absent until it first moves. `log` still holds the deleted records below it. */
  readonly logStartOffset?: number | undefined;
  /**
   * The records below it are known to be on disk, after a clean shutdown or because they survived a power failure. No
   * flush has covered the others. Absent means 0.
   */
  readonly flushedOffset?: Offset | undefined;
  /** Absent if it has one log directory, which never had a fault. */
  readonly logDirs?: readonly LogDirView[] | undefined;
  /** Which of two directories holds its replica; absent with one directory, and without a replica. */
  readonly logDir?: number | undefined;
  /** Only while this replica waits for a slow directory. */
  readonly slowIo?: SlowIoView | undefined;
  /** Present while its fetcher has marked the partition as failed after an error (SF-10). */
  readonly isDroppedByFetcher?: true | undefined;
}

/** What a broker holds beside its log, in a model with a controller. */
export interface BrokerInternals {
  readonly role: 'leader' | 'follower' | 'none';
  readonly partitionEpoch: number;
  /** The registered records it has applied, as an offset of the metadata log. */
  readonly metadataOffset: number;
  readonly brokerEpoch: number;
  readonly checkpointedHighWatermark: Offset;
  readonly cleanShutdown: boolean;
  readonly epochs: readonly { readonly epoch: LeaderEpoch; readonly startOffset: Offset }[];
  /** While it leads: the committed ISR, the change it has proposed, and its view of the followers. */
  readonly isr: readonly BrokerId[];
  readonly proposal: ProposalView | null;
  /** The ISR that its high watermark waits for while it leads. */
  readonly maximalIsr: readonly BrokerId[];
  /** Present if this broker does not cap min.insync.replicas at the number of replicas, as before Kafka 3.7. */
  readonly uncappedMinIsr?: true | undefined;
  /** Whether its high watermark stays while the ISR is below min.insync.replicas. */
  readonly strictMinIsr?: boolean;
  readonly followers: readonly FollowerView[];
  /** Followers' fetches that wait there for something to tell, in the order of their arrival. */
  readonly parked: readonly ParkedFetchView[];
  readonly minInsyncReplicas: number;
  readonly applied: AppliedMetadata | null;
  readonly meters: BrokerMeters;
  /** acks=all requests that wait at this leader. */
  readonly waiting: number;
  /** High watermark of the leader's last good reply less the own LEO, at least 0; null: no such reply in this fetch state. */
  readonly fetchLag: Offset | null;
  /** It has given up fetching until a new leader epoch begins (FF-13, SF-10). */
  readonly fetchFailed: boolean;
  /** It has sent a fetch, and has no response yet. */
  readonly awaitsFetchResponse?: boolean;
  /** Where it has sent a fetch for this partition, until the response arrives or the request times out. */
  readonly fetchSentTo?: BrokerId | undefined;
  /** Producer ids of which the replica's log holds a state. */
  readonly producerIds: number;
}

/** What is registered for the partition: by the controller, where there is one. */
export interface PartitionView {
  readonly leader: BrokerId | null;
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: number | null;
  /** Committed ISR, ascending. */
  readonly isr: readonly BrokerId[];
  /**
   * The maximal ISR of the registered leader (ascending; fewer than the ISR only with the rule switched off). Null when
   * that is the ISR both for it and for the controller, and when nobody leads.
   */
  readonly maximalIsr: readonly BrokerId[] | null;
  /** Null where the feature is absent or off. */
  readonly eligibleLeaderReplicas: readonly BrokerId[] | null;
  readonly lastKnownLeader: BrokerId | null;
  /** The controller's leader recovery state; null where there is none. */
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

/** An acks=all request that waits for its answer. */
export interface WaiterView {
  readonly request: CommandNumber;
  readonly target: Offset;
  /** Broker at which it waits. */
  readonly broker: BrokerId;
  /** Brokers that must reach the target; null where the high watermark decides. */
  readonly captured: readonly BrokerId[] | null;
  readonly deadlineMs: Ms | null;
}

/** A request or response in flight; only with the `network` capability. */
export interface MessageView {
  readonly id: number;
  readonly kind: string;
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly sentMs: Ms;
  /** When it arrives; null while it is held. A receiver that is paused takes it when it resumes. */
  readonly dueMs: Ms | null;
  readonly summary: MessageSummary;
  /** The first records in it, or those that a reply to a producer is about; at most `MESSAGE_RECORDS_SHOWN`. */
  readonly records: readonly CarriedRecord[];
  /** The leader epoch in the request, or in the request that it answers; null or absent if that has none. */
  readonly requestLeaderEpoch?: LeaderEpoch | null;
  readonly handling?: Handling | undefined;
  /** The name of the producer or consumer at the `client` end; absent for a hand-made request. */
  readonly client?: string;
  /** Set on what a client repeats while nothing happens: metadata, fetches and empty responses. */
  readonly background?: boolean;
  /** Set while it is overdue because this earlier message of its connection has not arrived. */
  readonly behind?: number;
  /** Set in a frame's view if an earlier message of its connection was lost. */
  readonly isUndeliverable?: true;
  /**
   * Only in a run with several partitions, and not on a message about a whole broker. The fields above then repeat the
   * part that says the most.
   */
  readonly parts?: readonly MessagePart[];
}

/** How the request of a response was handled. Kafka sends none of this: it is only shown. */
export interface Handling {
  /** What an AlterPartition request or a consumer's fetch said. */
  readonly request?: MessageSummary | undefined;
  /** The rule that rejected the request, or that accepted its leader epoch. */
  readonly why?: Why | undefined;
  /** Where a produce request that has failed after its append is stored. */
  readonly appendedAt?: Offset;
  /** How many records a consumer gets, or a rejected produce request had. */
  readonly recordCount?: number;
}

/** What a message says about one partition. */
export interface MessagePart extends Pick<MessageView, 'summary' | 'records' | 'handling'> {
  readonly partition: PartitionIndex;
  readonly requestLeaderEpoch: LeaderEpoch | null;
}

/** A record on its way; a producer's has neither offset nor epoch yet. */
export interface CarriedRecord {
  readonly value: RecordValue;
  readonly offset: Offset | null;
  readonly leaderEpoch: LeaderEpoch | null;
  /** Absent without idempotence, and on the way to a consumer. */
  readonly producer?: RecordSequence;
}

/** A running timer; only with the `network` capability. */
export interface TimerView {
  readonly owner: NodeId;
  readonly name: string;
  readonly dueMs: Ms;
}

/** What a restart of the cluster keeps beside the logs. */
export interface SavedMetadata {
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly producerNames: readonly {
    readonly name: string;
    readonly producerId: number;
    readonly producerEpoch: number;
  }[];
}

/** What the partition knows of one producer id. */
export interface ProducerView {
  readonly producerId: number;
  readonly fenceEpoch: number;
  readonly producerEpoch: number | null;
  readonly lastSequence: number | null;
}

/** A record in a window of a log. */
export interface WindowRecord extends LogRecord {
  /** Absent without idempotence. */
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

/** The part of a log that a page asked for: as many records as fit from `from` on, and the log's exclusive end. */
export interface LogWindow {
  readonly from: Offset;
  readonly records: readonly WindowRecord[];
  readonly endOffset: Offset;
  /** Exclusive ends of the batches inside the window, ascending. */
  readonly batchEnds: readonly Offset[];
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
  /** Broker that it was sent to; null without a network. */
  readonly broker: BrokerId | null;
  readonly status: ProduceStatus;
  readonly error: string | null;
  readonly baseOffset: Offset | null;
  readonly nextOffset: Offset | null;
  readonly duplicate: boolean;
  /** What was stored for it, by which it is known in any log; absent before the append. */
  readonly batch?: Batch | undefined;
  /** How often it was lost or came back with a later leader; absent: never. */
  readonly turns?: number;
  /** Whether it is a duplicate of a batch that an earlier request already counts as written. */
  readonly isRepeat?: boolean;
  /** With acks=0, whether the newest leader lacks its records. The status then stays `unanswered`. */
  readonly isSentAndLost?: boolean;
}

/** The broker with this id, or undefined. */
export function brokerOf<L>(
  view: ClusterView<L>,
  brokerId: BrokerId | null,
): BrokerView<L> | undefined {
  return view.brokers.find((broker) => broker.brokerId === brokerId);
}

/** Whether a process exists, even if it is paused. */
export function isUp(state: BrokerView['state'] | undefined): boolean {
  return state === 'running' || state === 'paused';
}

/** One direction of a link; undefined while it is healthy. */
export function linkOf(
  { links }: ClusterView<unknown>,
  from: EndPoint,
  to: EndPoint,
): LinkView | undefined {
  return links.find((link) => link.from === from && link.to === to);
}

/** The leader that is registered and knows it; null if there is none. */
export function establishedLeader(view: ClusterView): BrokerView | null {
  const { leader, leaderEpoch } = view.partition;
  const broker = brokerOf(view, leader);
  if (broker === undefined) return null;
  const { believes } = broker;
  // Without a network, a leader knows at once. With one, a broker that is down believes nothing.
  if (believes === null) return view.capabilities.network ? null : broker;
  return believes.leader === leader && believes.leaderEpoch === leaderEpoch ? broker : null;
}

/** The registered min.insync.replicas as the model applies it. */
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
