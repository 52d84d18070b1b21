import { storedValuesOf, type ProduceRequests } from '#sim/core/produce-requests';
import { isClientRequest, type Offset, type CommandNumber } from '#base/ids';
import {
  batchIndexAbove,
  newestEpoch,
  sameBatchAt,
  sequenceFieldOf,
  type Batch,
  type Log,
  type RecordValue,
} from '#sim/core/log';
import { at, search } from '#sim/core/vector';
import {
  brokerOf,
  type ClusterView,
  type LogWindow,
  type TrackedProduce,
  type WindowRecord,
} from '#sim/core/view';

/** How many of the newest lost produce requests are drawn. */
const LOST_SHOWN = 8;
/** How many of the newest produce requests with an unknown outcome are drawn. */
const UNKNOWN_SHOWN = 4;
/** How many of the newest pending produce requests are drawn. */
const PENDING_SHOWN = 200;
/** How many of the newest produce requests with any other status are drawn. */
const OTHERS_SHOWN = 4;

/** The fewest offsets in a window of Kafka's logs: five records and the next free offset. The cells get narrower to fit them. */
export const CLUSTER_COLUMNS = 6;

/** A view whose logs are all limited to the same window of offsets, which starts at `from`. */
export interface WindowedView {
  readonly from: Offset;
  readonly view: ClusterView<LogWindow>;
}

/**
 * Limits every log to a window of `columns` offsets (at least 1), which ends with the next free offset of the longest log. The
 * window begins earlier if it would otherwise miss the last record of the newest epoch, as it would beside a deposed leader's long
 * log. It begins at `heldAt` if that is earlier still.
 */
export function windowOf(view: ClusterView, columns: number, heldAt = Infinity): WindowedView {
  const to = Math.max(0, ...view.brokers.map(({ log }) => log.endOffset)) + 1;
  const from = Math.max(0, Math.min(heldAt, to - columns, newestRecordOf(view)));
  const brokers = view.brokers.map((broker) => ({
    ...broker,
    log: cutLog(broker.log, from, from + columns),
  }));
  const { clients } = view;
  if (clients === undefined) return { from, view: { ...view, brokers } };
  const shown = { ...clients, tallied: undefined, newestLoss: undefined };
  return { from, view: { ...view, brokers, clients: shown } };
}

/** The offset of the last record in the newest epoch. */
function newestRecordOf({ brokers }: ClusterView): Offset {
  const epochs = brokers.map(({ log }) => newestEpoch(log) ?? -1);
  const newest = Math.max(...epochs);
  return (
    Math.max(...brokers.map(({ log }, index) => (epochs[index] === newest ? log.endOffset : 0))) - 1
  );
}

/** The records of a log from `from` to `to` (exclusive). */
export function cutLog(log: Log, from: Offset, to: Offset): LogWindow {
  const records: WindowRecord[] = [];
  for (let index = batchIndexAbove(log, from); index < log.batches.size; index += 1) {
    const batch = at(log.batches, index);
    if (batch === undefined || batch.baseOffset >= to) break;
    for (const record of recordsOf(batch))
      if (record.offset >= from && record.offset < to) records.push(record);
  }
  return { from, records, endOffset: log.endOffset };
}

const known = new WeakMap<Batch, readonly WindowRecord[]>();

/**
 * The records of a batch, the same objects every time: copies of a log and neighbouring frames share them, and a
 * message to the page carries each only once.
 */
function recordsOf(batch: Batch): readonly WindowRecord[] {
  const made = known.get(batch);
  if (made !== undefined) return made;
  const { baseOffset, leaderEpoch, values, producer } = batch;
  const records = values.map((value, index) => ({
    offset: baseOffset + index,
    leaderEpoch,
    value,
    ...sequenceFieldOf(producer, index),
  }));
  known.set(batch, records);
  return records;
}

/** The produce requests that are drawn, in the order of sending, with the counts of all of them. */
export interface ProduceWindow extends Pick<ProduceRequests, 'counts' | 'score'> {
  /** The values of the first few acknowledged requests that are lost. */
  readonly lostValues: readonly RecordValue[];
  readonly promises: readonly TrackedProduce[];
  readonly total: number;
  /** The requests in `promises` that a former leader acknowledged, and whose records the registered leader lacks. */
  readonly astray: readonly CommandNumber[];
}

/**
 * Chooses the produce requests to draw: those that wait at a leader, and the newest pending, lost, unknown and other ones. It
 * searches back only until it has enough of the last three kinds. An unknown outcome comes with the last retry of its records.
 */
export function produceWindow(produceRequests: ProduceRequests, view: ClusterView): ProduceWindow {
  const { waiters } = view;
  const { promises, counts, score, lost } = produceRequests;
  const wanted = {
    lost: Math.min(counts.lost, LOST_SHOWN),
    unknown: Math.min(counts.unknown, UNKNOWN_SHOWN),
    others: OTHERS_SHOWN,
  };
  const shown = new Set<number>();
  for (const { request } of waiters) {
    if (isClientRequest(request)) continue;
    shown.add(search(promises, (promise) => promise.request >= request));
  }
  const lastSentAt = new Map<RecordValue, number>();
  for (let index = promises.size - 1; index >= 0; index -= 1) {
    if (wanted.lost + wanted.unknown + wanted.others === 0) break;
    const { status, values = [] } = at(promises, index) ?? {};
    if (wanted.unknown > 0)
      for (const value of values) {
        if (!lastSentAt.has(value)) lastSentAt.set(value, index);
        if (status === 'unknown') shown.add(lastSentAt.get(value) ?? index);
      }
    const group = status === 'lost' || status === 'unknown' ? status : 'others';
    if (status === 'pending') {
      if (shown.size < PENDING_SHOWN) shown.add(index);
    } else if (wanted[group] > 0) {
      wanted[group] -= 1;
      shown.add(index);
    }
  }
  const order = [...shown].sort((one, other) => one - other);
  const drawn = order.map((index) => at(promises, index)).filter((one) => one !== undefined);
  const astray = drawn.filter((promise) => isAstray(promise, view)).map(({ request }) => request);
  const lostValues = lost
    .slice(0, LOST_SHOWN)
    .flatMap((request) => (request.acks === '0' ? [] : storedValuesOf(request)));
  return { promises: drawn, counts, score, lostValues, total: promises.size, astray };
}

/** Whether a request was acknowledged by a broker that still has its batch, while the registered leader does not have that batch. */
function isAstray({ status, broker, nextOffset }: TrackedProduce, view: ClusterView): boolean {
  const { leader } = view.partition;
  if (status !== 'acknowledged' || nextOffset === null || broker === leader) return false;
  const own = brokerOf(view, broker)?.log;
  const kept = brokerOf(view, leader)?.log;
  if (own === undefined || kept === undefined || own.endOffset < nextOffset) return false;
  return !sameBatchAt(own, kept, nextOffset - 1);
}
