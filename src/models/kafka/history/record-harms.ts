import type { SimulationEvent } from '../../../core/event';
import { withHarm, type Harms, type RecordHarm } from '../../../core/harms';
import type { Ms } from '../../../core/ids';
import type { RecordValue } from '../../../core/log';
import { OUTAGE_AFTER_MS } from '../../../core/scoreboard';
import { append, at } from '../../../core/vector';
import { brokerOf, type ClusterView } from '../../../core/view';

/** Comes before the waits are observed, because a consumer's wait can begin with the acknowledgement. */
export function withAcknowledgedEnd<Past extends { readonly harms: Harms }>(
  past: Past,
  event: SimulationEvent,
  view: ClusterView,
): Past {
  const { harms } = past;
  if (view.clients === undefined) return past;
  let { acknowledgedEnd, countsAppends } = harms;
  if (event.type === 'RecordSent') countsAppends = false;
  if (event.type === 'RecordAcknowledged') {
    countsAppends = event.offset < 0;
    acknowledgedEnd = Math.max(acknowledgedEnd, event.offset + 1);
  }
  // What the leader lacks is lost, and its offsets go to other records.
  const leaderEnd = brokerOf(view, view.partition.leader)?.log.endOffset ?? acknowledgedEnd;
  if (leaderEnd < acknowledgedEnd || (countsAppends && event.type === 'RecordsAppended'))
    acknowledgedEnd = leaderEnd;
  if (acknowledgedEnd === harms.acknowledgedEnd && countsAppends === harms.countsAppends)
    return past;
  return { ...past, harms: { ...harms, acknowledgedEnd, countsAppends } };
}

/** The harms after an event of a simulated producer. */
export function observeRecords(
  harms: Harms,
  event: SimulationEvent,
  { clients, nowMs }: ClusterView,
): Harms {
  switch (event.type) {
    case 'RecordQueued':
    case 'RecordSent':
      return withSent(harms, event.record, nowMs);
    case 'RecordAcknowledged': {
      // With acks=0, this can be a record's first event.
      const next = withSent(harms, event.record, nowMs);
      const hasWaited = nowMs - sentMsOf(next, event.record, nowMs) > OUTAGE_AFTER_MS;
      return next.hasRecovered || hasWaited ? next : { ...next, hasRecovered: true };
    }
    case 'RecordFailed':
      return withHarm(harms, harmOfRecord(harms, 'failed', event, nowMs));
    case 'RecordMisplaced': {
      const copy = event.copies > 1 ? harmOfRecord(harms, 'duplicated', event, nowMs) : null;
      const late = event.reordered ? harmOfRecord(harms, 'reordered', event, nowMs) : null;
      return withHarm(withHarm(harms, copy), late);
    }
    case 'RecordsLost': {
      const { first = 0, last = 0 } = clients?.newestLoss ?? {};
      const value = event.values[0] ?? null;
      const loss = harmOfRecord(harms, 'lost', { record: first, value }, nowMs);
      const lastSentMs = sentMsOf(harms, last, nowMs);
      return withHarm(harms, { ...loss, lastSentMs, count: event.count });
    }
    default:
      return harms;
  }
}

function withSent(harms: Harms, record: number, nowMs: Ms): Harms {
  let { recordsSentMs } = harms;
  while (recordsSentMs.size <= record) recordsSentMs = append(recordsSentMs, nowMs);
  return recordsSentMs === harms.recordsSentMs ? harms : { ...harms, recordsSentMs };
}

function sentMsOf({ recordsSentMs }: Harms, record: number, nowMs: Ms): Ms {
  return at(recordsSentMs, record) ?? nowMs;
}

function harmOfRecord(
  harms: Harms,
  kind: RecordHarm['kind'],
  { record, value }: { record: number; value: RecordValue },
  toMs: Ms,
): RecordHarm {
  const fromMs = sentMsOf(harms, record, toMs);
  return { kind, fromMs, toMs, lastSentMs: fromMs, count: 1, record: { record }, value };
}
