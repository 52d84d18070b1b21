import type { BrokerId, FrameIndex, Offset, CommandNumber } from '#core/ids';
import type { LogRecord } from '#core/log';

/** A row of a long table that the user can jump to. */
export type Landmark = 'start' | 'end' | 'highWatermark' | 'divergence' | 'playhead';

export interface TableParams {
  /** The playhead. */
  readonly frame: FrameIndex;
  /** The row in the middle of the window. A landmark that the table lacks stands for its end. */
  readonly around: number | Landmark;
}

/** Consecutive rows of a long table. */
export interface TableWindow<Row> {
  readonly total: number;
  /** The index of the first of `rows`. */
  readonly from: number;
  readonly rows: readonly Row[];
  readonly landmarks: Readonly<Partial<Record<Landmark, number>>>;
}

/** One broker's replica at a frame. */
export interface ReplicaState {
  readonly brokerId: BrokerId;
  /** A `deposed` broker believes that it leads, but is not the registered leader. */
  readonly role: 'leader' | 'deposed' | 'follower' | 'down';
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  /** Null while it is down. */
  readonly highWatermark: Offset | null;
}

/** Each replica's record at one offset, in the order of the replicas; null beyond the end of its log. */
export type RecordRow = readonly (LogRecord | null)[];

/** The logs at a frame. A row's index is its offset, and the last row is the end of the longest log. */
export interface ReplicaLogs extends TableWindow<RecordRow> {
  readonly replicas: readonly ReplicaState[];
  /** The first offset at which two logs hold different records, for each such pair, the lowest first. */
  readonly divergences: readonly {
    readonly brokers: readonly [BrokerId, BrokerId];
    readonly offset: Offset;
  }[];
}

export interface FetchReplica extends ReplicaState {
  /** Its LEO as the fetch's leader knows it; null if unknown, and absent if that leader keeps no view of it. */
  readonly remoteLogEndOffset?: Offset | null;
}

/** The replicas after one frame of a fetch. */
export interface FetchRow {
  readonly frame: FrameIndex;
  readonly kind:
    | 'request'
    | 'response'
    | 'append'
    | 'learn'
    | 'empty'
    | 'failure'
    | 'truncation'
    | 'commit';
  /** The follower, or the leader in a `commit`. */
  readonly brokerId: BrokerId | null;
  readonly replicas: readonly FetchReplica[];
}

/** What IndexedDB holds of an open run. */
export type StoredLogs =
  | { readonly kind: 'nothing' | 'unavailable' }
  | { readonly kind: 'unreadable'; readonly sentence: string }
  | {
      readonly kind: 'stored';
      /** The logs are stored as they are after this command, whose last frame is `frame`. */
      readonly commandNumber: CommandNumber;
      readonly frame: FrameIndex;
      /** How many of the stored commands are undone. */
      readonly undone: number;
      /** Whether the run in this tab goes on after that. */
      readonly isBehind: boolean;
    };

/** Only `equal` and `different` mean that the logs were compared. */
export type LogComparison =
  | {
      readonly kind: 'equal';
      readonly commandNumber: CommandNumber;
      readonly logs: number;
      readonly records: number;
    }
  | { readonly kind: 'different' | 'unreadable'; readonly sentence: string }
  | { readonly kind: 'nothing' | 'otherCommands' };
