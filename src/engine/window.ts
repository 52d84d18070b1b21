import { storedValuesOf, type ProduceRequests } from '#core/produce-requests';
import { isClientRequest, type Offset, type CommandNumber } from '#core/ids';
import {
  batchIndexAbove,
  newestEpoch,
  sameBatchAt,
  sequenceFieldOf,
  type Batch,
  type Log,
  type RecordValue,
} from '#core/log';
import { at, search } from '#core/vector';
import {
  brokerOf,
  type ClusterView,
  type LogWindow,
  type TrackedProduce,
  type WindowRecord,
} from '#core/view';

/** Newest lost promises that are always drawn. */
const LOST_SHOWN = 8;
/** Newest promises with an unknown outcome that are always drawn. */
const UNKNOWN_SHOWN = 4;
/** Newest pending requests that are drawn. */
const PENDING_SHOWN = 200;
/** Newest promises of any other status that are drawn. */
const OTHERS_SHOWN = 4;

/** Offsets of Kafka's logs that are cut at least: five records and the next free one. Cells get narrow for them. */
export const CLUSTER_COLUMNS = 6;

/** A view with its logs cut to one window; `from` is the first offset of it, the same for every log. */
export interface WindowedView {
  readonly from: Offset;
  readonly view: ClusterView<LogWindow>;
}

/**
 * Cuts every log to the last `columns` (at least 1) offsets; the last of them is the next free one of the longest
 * log. The window begins earlier if it would otherwise miss the last record of the newest epoch, as it would beside a
 * deposed leader's long log. With `heldAt` the window begins there, if that is earlier.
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
  const batchEnds: Offset[] = [];
  for (let index = batchIndexAbove(log, from); index < log.batches.size; index += 1) {
    const batch = at(log.batches, index);
    if (batch === undefined || batch.baseOffset >= to) break;
    for (const record of recordsOf(batch))
      if (record.offset >= from && record.offset < to) records.push(record);
    batchEnds.push(batch.nextOffset);
  }
  return { from, records, endOffset: log.endOffset, batchEnds };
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
  /** The first of the acknowledged records that are lost. */
  readonly lostValues: readonly RecordValue[];
  readonly promises: readonly TrackedProduce[];
  readonly total: number;
  /** Requests among `promises` that were acknowledged and are not in the registered leader's log. */
  readonly astray: readonly CommandNumber[];
}

/**
 * The promises to draw: pending ones (at most 200), the newest lost and unknown ones, and the newest of the others. Looks
 * back only until it has them all; pending ones are found through the view's waiters.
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
  for (let index = promises.size - 1; index >= 0; index -= 1) {
    if (wanted.lost + wanted.unknown + wanted.others === 0) break;
    const status = at(promises, index)?.status;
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

/** Whether a promise was kept by the broker that it was made at, and the registered leader has something else there. */
function isAstray({ status, broker, nextOffset }: TrackedProduce, view: ClusterView): boolean {
  const { leader } = view.partition;
  if (status !== 'acknowledged' || nextOffset === null || broker === leader) return false;
  const own = brokerOf(view, broker)?.log;
  const kept = brokerOf(view, leader)?.log;
  if (own === undefined || kept === undefined || own.endOffset < nextOffset) return false;
  return !sameBatchAt(own, kept, nextOffset - 1);
}
