import type { SimulationEvent } from './event';
import { isClientRequest, type Offset, type StepNumber } from './ids';
import { batchAt, holdsBatch, type Log } from './log';
import { append, at, emptyVector, last, replaceAt, search, type Vector } from './vector';
import { brokerOf, type ClusterView, type TrackedProduce } from './view';

type CountsByStatus = Readonly<Record<TrackedProduce['status'], number>>;

/** Every hand-made produce request, in the order of sending. Simulated producers keep a tally of their own. */
export interface ProduceRequests {
  readonly promises: Vector<TrackedProduce>;
  /** How many have each status. */
  readonly counts: CountsByStatus;
  /** How many records those carry. */
  readonly recordCounts: CountsByStatus;
}

/** The state before the first request. */
export function noProduceRequests(): ProduceRequests {
  const none = {
    pending: 0,
    acknowledged: 0,
    refused: 0,
    fenced: 0,
    unknown: 0,
    unanswered: 0,
    lost: 0,
  };
  return { promises: emptyVector(), counts: none, recordCounts: none };
}

/** Starts to track a request when it is sent, in a model with a network. */
export function trackSentRequest(
  produceRequests: ProduceRequests,
  sent: Pick<TrackedProduce, 'request' | 'values' | 'acks' | 'broker'>,
): ProduceRequests {
  return opened(produceRequests, { ...pendingRequest(sent), broker: sent.broker });
}

/** The requests after an append or a response. One that is not tracked yet is tracked from here on. */
export function observeRequest(
  produceRequests: ProduceRequests,
  event: SimulationEvent,
  after: ClusterView,
): ProduceRequests {
  switch (event.type) {
    case 'RecordsAppended': {
      const { request, acks, batch } = event;
      const { baseOffset, nextOffset, values } = batch;
      return record(produceRequests, pendingRequest({ request, values, acks }), {
        acks,
        baseOffset,
        nextOffset,
        batch,
      });
    }
    case 'ProduceRejected':
      return record(produceRequests, pendingRequest(event), {
        status: event.error === 'FENCED_LEADER_EPOCH' ? 'fenced' : 'refused',
        error: event.error,
      });
    case 'ProduceAcknowledged': {
      const { acks, duplicate, baseOffset, nextOffset } = event;
      const status = acks === '0' && !duplicate ? 'unanswered' : 'acknowledged';
      if (!duplicate) return settled(produceRequests, event.request, { status });
      const log = brokerOf(after, event.broker)?.log;
      // A response that travelled brings the batch along: the log may be another by now.
      const batch = event.original ?? (log && batchAt(log, nextOffset - 1));
      const answer = { status, baseOffset, nextOffset, duplicate, batch } as const;
      return record(produceRequests, pendingRequest(event), answer);
    }
    case 'ProduceFailed':
      return settled(produceRequests, event.request, { status: 'unknown', error: event.error });
    case 'ProduceAbandoned':
      return settled(produceRequests, event.request, { status: 'unknown' });
    default:
      return produceRequests;
  }
}

/** A request of which nothing is known yet. */
function pendingRequest(sent: Pick<TrackedProduce, 'request' | 'values' | 'acks'>): TrackedProduce {
  const { request, values, acks } = sent;
  return {
    request,
    values,
    acks,
    broker: null,
    status: 'pending',
    error: null,
    baseOffset: null,
    nextOffset: null,
    duplicate: false,
    // Named from the start: objects of one shape are copied faster.
    batch: undefined,
  };
}

type Change = Partial<Omit<TrackedProduce, 'request' | 'values'>>;

/** Updates a tracked request, or starts to track it. */
function record(
  produceRequests: ProduceRequests,
  sent: TrackedProduce,
  change: Change,
): ProduceRequests {
  if (isClientRequest(sent.request)) return produceRequests;
  return at(produceRequests.promises, indexOfRequest(produceRequests, sent.request))?.request ===
    sent.request
    ? settled(produceRequests, sent.request, change)
    : opened(produceRequests, { ...sent, ...change });
}

function opened(produceRequests: ProduceRequests, promise: TrackedProduce): ProduceRequests {
  return {
    promises: append(produceRequests.promises, promise),
    ...recounted(produceRequests, undefined, promise),
  };
}

/** The counts after a request has been added, or has replaced an `old` one. */
function recounted(
  before: ProduceRequests,
  old: TrackedProduce | undefined,
  next: TrackedProduce,
): Omit<ProduceRequests, 'promises'> {
  const counts = { ...before.counts };
  const recordCounts = { ...before.recordCounts };
  if (old !== undefined) {
    counts[old.status] -= 1;
    recordCounts[old.status] -= old.values.length;
  }
  counts[next.status] += 1;
  recordCounts[next.status] += next.values.length;
  return { counts, recordCounts };
}

function settled(
  produceRequests: ProduceRequests,
  request: StepNumber,
  change: Change,
): ProduceRequests {
  const index = indexOfRequest(produceRequests, request);
  const promise = at(produceRequests.promises, index);
  if (promise?.request !== request || promise.status === 'lost') return produceRequests;
  return changed(produceRequests, index, { ...promise, ...change });
}

/** Index of the first request at or after `request`. Most requests are settled while they are the newest. */
function indexOfRequest({ promises }: ProduceRequests, request: StepNumber): number {
  const newest = last(promises);
  if (newest === undefined || newest.request < request) return promises.size;
  if (newest.request === request) return promises.size - 1;
  return search(promises, (promise) => promise.request >= request);
}

function changed(
  produceRequests: ProduceRequests,
  index: number,
  promise: TrackedProduce,
): ProduceRequests {
  const { promises } = produceRequests;
  return {
    promises: replaceAt(promises, index, promise),
    ...recounted(produceRequests, at(promises, index), promise),
  };
}

/**
 * Holds what was acknowledged above offset `from` against a leader's log: what it lacks is lost, what it has is not,
 * even if a leader before it lacked it. Looks at all requests: an earlier one may be stored at a later offset.
 */
export function checkLossesAbove(
  produceRequests: ProduceRequests,
  log: Log,
  from: Offset,
): ProduceRequests {
  let next = produceRequests;
  for (let index = 0; index < produceRequests.promises.size; index += 1) {
    if ((at(produceRequests.promises, index)?.nextOffset ?? 0) > from)
      next = judged(next, log, index);
  }
  return next;
}

/** The same for one request. */
export function checkLossOf(
  produceRequests: ProduceRequests,
  log: Log,
  request: StepNumber,
): ProduceRequests {
  return judged(produceRequests, log, indexOfRequest(produceRequests, request));
}

function judged(produceRequests: ProduceRequests, log: Log, index: number): ProduceRequests {
  const promise = at(produceRequests.promises, index);
  if (promise?.status !== 'acknowledged' && promise?.status !== 'lost') return produceRequests;
  const { batch, turns = 0 } = promise;
  const status = batch && holdsBatch(log, batch) ? 'acknowledged' : 'lost';
  if (status === promise.status) return produceRequests;
  return changed(produceRequests, index, { ...promise, status, turns: turns + 1 });
}
