import type { SimulationEvent } from './event';
import type { Offset, StepNumber } from './ids';
import { batchAt, holdsBatch, type Log } from './log';
import { append, at, emptyVector, last, replaceAt, search, type Vector } from './vector';
import { brokerOf, type ClusterView, type TrackedProduce } from './view';

/** Every produce request, in the order of sending. */
export interface ProduceRequests {
  readonly promises: Vector<TrackedProduce>;
  /** How many have each status. */
  readonly counts: Readonly<Record<TrackedProduce['status'], number>>;
}

/** The ledger before the first request. */
export function noProduceRequests(): ProduceRequests {
  return {
    promises: emptyVector(),
    counts: {
      pending: 0,
      acknowledged: 0,
      refused: 0,
      fenced: 0,
      unknown: 0,
      unanswered: 0,
      lost: 0,
    },
  };
}

/**
 * The ledger after an event of a produce request. Where requests travel (Kafka) the sending opens a promise, which
 * the append fills and the answer settles; where they do not (MiniKafka) the first of these opens it.
 */
export function observeRequest(
  ledger: ProduceRequests,
  event: SimulationEvent,
  after: ClusterView,
): ProduceRequests {
  switch (event.type) {
    case 'ProduceSent':
      return opened(ledger, { ...sentPromise(event), broker: event.broker });
    case 'RecordsAppended': {
      const { request, acks, batch } = event;
      const { baseOffset, nextOffset, values } = batch;
      return record(ledger, sentPromise({ request, values, acks }), {
        acks,
        baseOffset,
        nextOffset,
        batch,
      });
    }
    case 'ProduceRejected':
      return record(ledger, sentPromise(event), {
        status: event.error === 'FENCED_LEADER_EPOCH' ? 'fenced' : 'refused',
        error: event.error,
      });
    case 'ProduceAcknowledged': {
      const { acks, duplicate, baseOffset, nextOffset } = event;
      const status = acks === '0' && !duplicate ? 'unanswered' : 'acknowledged';
      if (!duplicate) return settled(ledger, event.request, { status });
      const log = brokerOf(after, event.broker)?.log;
      // An answer that travelled brings the batch along: the log may be another by now.
      const batch = event.original ?? (log && batchAt(log, nextOffset - 1));
      const answer = { status, baseOffset, nextOffset, duplicate, batch } as const;
      return record(ledger, sentPromise(event), answer);
    }
    case 'ProduceFailed':
      return settled(ledger, event.request, { status: 'unknown', error: event.error });
    case 'ProduceAbandoned':
      return settled(ledger, event.request, { status: 'unknown' });
    default:
      return ledger;
  }
}

/** A request of which nothing is known yet. */
function sentPromise(sent: Pick<TrackedProduce, 'request' | 'values' | 'acks'>): TrackedProduce {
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
    // Named from the start: promises of one shape are copied faster.
    batch: undefined,
  };
}

type Change = Partial<Omit<TrackedProduce, 'request' | 'values'>>;

/** Settles the promise of a request, or opens it when there is none. */
function record(ledger: ProduceRequests, sent: TrackedProduce, change: Change): ProduceRequests {
  return at(ledger.promises, indexOfRequest(ledger, sent.request))?.request === sent.request
    ? settled(ledger, sent.request, change)
    : opened(ledger, { ...sent, ...change });
}

function opened(ledger: ProduceRequests, promise: TrackedProduce): ProduceRequests {
  const counts = { ...ledger.counts };
  counts[promise.status] += 1;
  return { promises: append(ledger.promises, promise), counts };
}

function settled(ledger: ProduceRequests, request: StepNumber, change: Change): ProduceRequests {
  const index = indexOfRequest(ledger, request);
  const promise = at(ledger.promises, index);
  if (promise?.request !== request || promise.status === 'lost') return ledger;
  return changed(ledger, index, { ...promise, ...change });
}

/** Index of the first promise at or after `request`. Most requests are settled while they are the newest. */
function indexOfRequest({ promises }: ProduceRequests, request: StepNumber): number {
  const newest = last(promises);
  if (newest === undefined || newest.request < request) return promises.size;
  if (newest.request === request) return promises.size - 1;
  return search(promises, (promise) => promise.request >= request);
}

function changed(ledger: ProduceRequests, index: number, promise: TrackedProduce): ProduceRequests {
  const old = at(ledger.promises, index);
  const counts = { ...ledger.counts };
  if (old !== undefined) counts[old.status] -= 1;
  counts[promise.status] += 1;
  return { promises: replaceAt(ledger.promises, index, promise), counts };
}

/**
 * Holds what was acknowledged above offset `from` against a leader's log: what it lacks is lost, what it has is not,
 * even if a leader before it lacked it. Looks at all requests: an earlier one may stand at a later offset.
 */
export function checkLossesAbove(ledger: ProduceRequests, log: Log, from: Offset): ProduceRequests {
  let next = ledger;
  for (let index = 0; index < ledger.promises.size; index += 1) {
    if ((at(ledger.promises, index)?.nextOffset ?? 0) > from) next = judged(next, log, index);
  }
  return next;
}

/** The same for one request of the ledger. */
export function checkLossOf(
  ledger: ProduceRequests,
  log: Log,
  request: StepNumber,
): ProduceRequests {
  return judged(ledger, log, indexOfRequest(ledger, request));
}

function judged(ledger: ProduceRequests, log: Log, index: number): ProduceRequests {
  const promise = at(ledger.promises, index);
  if (promise?.status !== 'acknowledged' && promise?.status !== 'lost') return ledger;
  const { batch, turns = 0 } = promise;
  const status = batch && holdsBatch(log, batch) ? 'acknowledged' : 'lost';
  if (status === promise.status) return ledger;
  return changed(ledger, index, { ...promise, status, turns: turns + 1 });
}
