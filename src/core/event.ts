import type { CommandType } from './command';
import type { BrokerId, LeaderEpoch, Ms, Offset, PartitionIndex, CommandNumber } from './ids';
import type { ErrorCode } from './error-codes';
import type { Batch, LogRecord, RecordValue } from './log';
import type { AnyModel } from './registry';
import type { Phrase } from './phrase';
import type { Why } from './why';

/**
 * What happened, one fact each, in order. One event is one frame. Each carries the rule that decided it and the
 * numbers that were compared.
 */
export type SimulationEvent = EventData & {
  readonly why: Why;
  /** Only in a run with several partitions, and only if the event concerns one of them. */
  readonly partition?: PartitionIndex;
};

/** A {@link SimulationEvent} without its reason. */
export type EventData = SharedEvent | AnyModel<'event'>;

/** The event of one type, without its reason. */
export type EventOf<Type extends EventType> = Extract<EventData, { type: Type }>;

/** The events that every model has. */
export type SharedEvent =
  | ClusterOpened
  | RecordsAppended
  | ProduceWaiting
  | ProduceAcknowledged
  | ProduceRejected
  | ProduceFailed
  | { readonly type: 'ProduceAbandoned'; readonly request: CommandNumber }
  | FollowerFetched
  | LogTruncated
  | HighWatermarkAdvanced
  | { readonly type: 'ClockAdvanced'; readonly fromMs: Ms; readonly toMs: Ms }
  | CommandRejected
  | CommandNotApplicable;

/** The cluster is open; everything that is not stored was computed anew. `first` marks a fresh topic. */
export interface ClusterOpened {
  readonly type: 'ClusterOpened';
  readonly first: boolean;
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly isr: readonly BrokerId[];
  readonly highWatermark: Offset;
  /** The high watermark before, null for a fresh topic. */
  readonly highWatermarkBefore: Offset | null;
}

/** `batch` was appended to the leader's log. */
export interface RecordsAppended {
  readonly type: 'RecordsAppended';
  readonly request: CommandNumber;
  readonly broker: BrokerId;
  readonly acks: Acks;
  readonly batch: Batch;
  /** Leader epoch the request carried, null for none. */
  readonly requestLeaderEpoch: LeaderEpoch | null;
}

/** When a producer wants its response: once the ISR has the batch, once the leader has it, or never. */
export type Acks = 'all' | '1' | '0';

/**
 * An acks=all request waits: until every broker in `captured` has reached `target` (exclusive end) or,
 * where `captured` is null, until the high watermark has.
 */
export interface ProduceWaiting {
  readonly type: 'ProduceWaiting';
  readonly request: CommandNumber;
  readonly values: readonly RecordValue[];
  readonly baseOffset: Offset;
  readonly target: Offset;
  readonly captured: readonly BrokerId[] | null;
}

/** The producer gets a successful response. With acks=0 nobody listens and `baseOffset` is null. */
export interface ProduceAcknowledged {
  readonly type: 'ProduceAcknowledged';
  readonly request: CommandNumber;
  readonly broker: BrokerId;
  readonly acks: Acks;
  readonly values: readonly RecordValue[];
  readonly baseOffset: Offset | null;
  readonly nextOffset: Offset;
  /** True when a stored result of an earlier, identical batch was returned and nothing was appended. */
  readonly duplicate: boolean;
  /** Of a duplicate: the batch that it repeats, as the leader had it when it recognised it. */
  readonly original?: Batch | undefined;
}

/** The request was rejected before anything was written. */
export interface ProduceRejected {
  readonly type: 'ProduceRejected';
  readonly request: CommandNumber;
  readonly broker: BrokerId;
  readonly acks: string;
  readonly values: readonly RecordValue[];
  readonly requestLeaderEpoch: LeaderEpoch | null;
  readonly error: ErrorCode;
  /** Only with OUT_OF_ORDER_SEQUENCE. */
  readonly sequence: { readonly expected: number; readonly actual: number } | null;
}

/** A waiting request ends with an error although its batch is in the leader's log. */
export interface ProduceFailed {
  readonly type: 'ProduceFailed';
  readonly request: CommandNumber;
  readonly broker: BrokerId;
  readonly error:
    | 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'
    | 'FENCED_LEADER_EPOCH'
    | 'NOT_LEADER_OR_FOLLOWER'
    | 'KAFKA_STORAGE_ERROR'
    | 'REQUEST_TIMED_OUT';
  /** First offset the batch has in the log, where the response names it. */
  readonly baseOffset?: Offset;
}

/** A follower fetched from `fetchOffset` and stored `batches` (none when there was nothing new). */
export interface FollowerFetched {
  readonly type: 'FollowerFetched';
  readonly broker: BrokerId;
  readonly leader: BrokerId;
  readonly fetchOffset: Offset;
  readonly batches: readonly Batch[];
  readonly highWatermark: Offset;
  /** New time of the last fetch, or null when the visit failed and the time was not renewed. */
  readonly fetchTimeMs: Ms | null;
}

/** With OFFSET_OUT_OF_RANGE: what was asked for and the bounds, `end` inclusive as a position to fetch from. */
export interface OffsetRange {
  readonly requested: Offset;
  readonly start: Offset;
  readonly end: Offset;
}

/** Records from `to` up to `from` were truncated from a log (both exclusive ends: from is the old LEO, to the new). */
export interface LogTruncated {
  readonly type: 'LogTruncated';
  /** The replica's high watermark, if it truncated below it. A Kafka broker logs a warning then. */
  readonly belowHighWatermark?: Offset;
  readonly broker: BrokerId;
  readonly from: Offset;
  readonly to: Offset;
  readonly cause:
    | 'fetch'
    | 'promotion'
    | 'rejoin'
    | 'byHand'
    /** The leader's response named the offset at which the logs diverge (TR-4). */
    | 'divergence'
    /** To the own high watermark, where no epochs are known (BF-4) or none are asked for (before KIP-101). */
    | 'highWatermark'
    /** The leader's log ends before the fetch offset (FF-13). */
    | 'leaderEnd'
    /** Records that were never written to disk, or whose folder was deleted (RG-8). */
    | 'lostLog';
  /** Whose fetch response caused the truncation. Without the guard against stale responses, maybe a former leader. */
  readonly leader?: BrokerId;
  readonly removed: readonly LogRecord[];
}

/** A high watermark moved up. `broker` is the leader, where each replica has a high watermark of its own. */
export interface HighWatermarkAdvanced {
  readonly type: 'HighWatermarkAdvanced';
  readonly broker?: BrokerId;
  readonly from: Offset;
  readonly to: Offset;
}

/** A command was rejected for its arguments; nothing changed. */
export interface CommandRejected {
  readonly type: 'CommandRejected';
  readonly command: CommandType;
  readonly broker: BrokerId | null;
  readonly error: 'VALUE_ERROR' | 'KEY_ERROR' | 'INVALID_RECORD' | 'OFFSET_OUT_OF_RANGE';
  readonly range: OffsetRange | null;
}

/** The model has no such thing; `reason` says what it has instead. */
interface CommandNotApplicable {
  readonly type: 'CommandNotApplicable';
  readonly command: CommandType;
  readonly reason: Phrase;
}

/** Name of a kind of event. */
export type EventType = SimulationEvent['type'];
