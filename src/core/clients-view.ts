import type { BrokerId, LeaderEpoch, Ms, Offset, PartitionIndex } from './ids';
import type { LogRecord, RecordValue } from './log';
import type { Scoreboard } from './scoreboard';
import type { TalliedRecord } from './tally';
import type { Vector } from './vector';

/** The producers and consumers of a run, in the order of their creation, and what their applications have seen. */
export interface ClientsView {
  readonly producers: readonly ProducerClientView[];
  readonly consumers: readonly ConsumerClientView[];
  /** Where one of several partitions is shown: the consumers that `consumers` leaves out, if any. */
  readonly otherConsumers?: readonly ConsumerClientView[];
  /** The consumers' fetches that wait at a broker for records of this partition. */
  readonly parkedFetches?: readonly { client: string; broker: BrokerId; offset: Offset }[];
  readonly scoreboard: Scoreboard;
  /** Whether the scoreboard counts records that no broker acknowledged, even if acks has changed since. */
  readonly includesAcksZero: boolean;
  /** The ids of the records that the newest loss took. Like `tallied`, it is not sent to the page. */
  readonly newestLoss?: readonly number[] | undefined;
  /** Every record of the partition, by its id. */
  readonly tallied?: Vector<TalliedRecord> | undefined;
  /** The lowest position of the consumers that poll this partition: 0 without one, and -1 after an exception. Null if none polls. */
  readonly slowestPosition: Offset | null;
  /** Only while this partition's records wait behind another partition's request. */
  readonly blocked?: BlockedConnection;
}

/** A broker handles a connection's requests one at a time, and the one in hand waits for this partition's ISR. */
export interface BlockedConnection {
  readonly broker: BrokerId;
  readonly partition: PartitionIndex;
  readonly name: string;
}

/** Client settings under Kafka's names, such as `{ acks: '1', 'request.timeout.ms': 3000 }`. */
export type ClientConfig = Readonly<Record<string, string | number | boolean>>;

interface ClientView {
  readonly name: string;
  /** The settings that the application gave. */
  readonly config: ClientConfig;
  /** Every simulated setting with the value in effect, defaults included. */
  readonly settings: ClientConfig;
  /** The leader that the client last heard of, which can be out of date. Null if it knows none. */
  readonly leader: BrokerId | null;
  /** Null before the first metadata response. */
  readonly leaderEpoch: LeaderEpoch | null;
}

export interface ProducerClientView extends ClientView {
  /** The application sends a record this often; 0 if it only sends on command. */
  readonly intervalMs: Ms;
  /** The topic that it writes to; only in a run with several. */
  readonly topic?: string;
  /** The keys that its automatic records take in turn; absent without any. */
  readonly keys?: readonly string[];
  /** How many records it has sent to all partitions; only in a run with several. */
  readonly sent?: number;
  /** The newest records, oldest first; at most `CLIENT_RECORDS_SHOWN`. */
  readonly records: readonly ProducedRecordView[];
  /** The oldest record without an outcome, which the others wait for. It can be older than all of `records`. */
  readonly oldestPending: ProducedRecordView | null;
  /** How many records have no outcome yet. */
  readonly pending: number;
  /** The newest record that failed, however long ago. */
  readonly lastFailure: ProducedRecordView | null;
}

/**
 * - `blocked`: send() has not returned, because the buffer is full or the topic is unknown.
 * - `queued`: in the buffer, and never sent.
 * - `sending`: the first attempt is in flight.
 * - `retrying`: an attempt failed, and the next one is waiting or in flight.
 * - `lost`: acknowledged, but missing from the newest leader's log. The application does not know.
 */
export type ProducedRecordState =
  | 'blocked'
  | 'queued'
  | 'sending'
  | 'retrying'
  | 'acknowledged'
  | 'failed'
  | 'lost';

/** One call of send(). */
export interface ProducedRecordView {
  /** Counts the records that all producers have sent to its partition, from 0. */
  readonly id: number;
  readonly value: RecordValue;
  /** Where it was sent; 0 in a run with one. */
  readonly partition: PartitionIndex;
  readonly state: ProducedRecordState;
  /** How many attempts failed and were retried. */
  readonly retries: number;
  /** The offset in the callback: -1 with acks=0, and null without an acknowledgement. */
  readonly offset: Offset | null;
  /** The Java exception in the callback, such as `TimeoutException`. */
  readonly exception: string | null;
  /** The error of the last failed attempt, such as `NOT_ENOUGH_REPLICAS`. A retry or a timeout hides it. */
  readonly brokerError: string | null;
}

/**
 * - `idle`: the application is not polling.
 * - `resetting`: it has no position and asks the leader for one.
 * - `validating`: it checks its position against a new leader's log.
 * - `failed`: poll() threw `exception`, and the application has stopped polling.
 */
export type ConsumerClientState = 'idle' | 'resetting' | 'validating' | 'fetching' | 'failed';

export interface ConsumerClientView extends ClientView {
  /** The one that it reads; absent in a run with one. */
  readonly partition?: PartitionIndex;
  /** The same partition as a command names it. */
  readonly target?: { readonly topic: string; readonly partition: number };
  /** Whether the application polls continuously, instead of on command. */
  readonly polling: boolean;
  readonly state: ConsumerClientState;
  /** The next offset to read; null without a position. */
  readonly position: Offset | null;
  /** The newest records that poll() returned, oldest first; at most `CLIENT_RECORDS_SHOWN`. */
  readonly records: readonly LogRecord[];
  /** How many records poll() has returned in total. */
  readonly read: number;
  /** The Java exception that poll() threw, such as `LogTruncationException`. */
  readonly exception: string | null;
  /** Its newest request that a broker rejected, with the leader epoch in it and the time at which the response arrived. */
  readonly lastRejection?: ConsumerRejection;
  /** The follower that it fetches from (FF-20); absent while it fetches from the leader. */
  readonly readReplica?: BrokerId;
  /** The follower that the leader names, but that the consumer cannot use. It gets no records meanwhile. */
  readonly unusableReplica?: BrokerId;
}

export interface ConsumerRejection {
  readonly error: string;
  readonly leaderEpoch: LeaderEpoch | null;
  readonly atMs: Ms;
}
