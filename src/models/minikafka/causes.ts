import type { EventOf, SimulationEvent } from '../../core/event';
import type { FrameIndex, Offset } from '../../core/ids';
import type { ModelRows } from '../../engine/rows';
import {
  lastElection,
  lastEnd,
  lastHighWatermark,
  lastIsr,
  lastKind,
  lastMember,
  newest,
} from '../../engine/search-back';
import { previousInStep, type Effect } from '../../engine/timeline-model';
import { isrCause } from './isr-cause';

/** The frame that made this one happen, or null when its own command did. */
export function causeOf(rows: ModelRows, effect: Effect): FrameIndex | null {
  const { event, index } = effect;
  const before = index - 1;
  switch (event.type) {
    case 'ProduceRejected':
      if (event.error === 'NOT_ENOUGH_REPLICAS') return lastIsr(rows, before);
      return event.error === 'FENCED_LEADER_EPOCH' ? lastElection(rows, before) : null;
    case 'ProduceWaiting':
    case 'ProducerEpochRegistered':
    case 'ReplicaRejoined':
    case 'ClusterOpened':
      return previousInStep(effect);
    case 'ProduceAcknowledged':
      return acknowledgementCause(rows, event, before);
    case 'ProduceFailed':
      return event.error === 'FENCED_LEADER_EPOCH'
        ? lastKind(rows, before, 'LeaderElected')
        : lastIsr(rows, before);
    case 'ProduceAbandoned':
      return lastKind(rows, before, 'ClusterClosed');
    case 'FollowerFetched':
      return event.batches.length === 0
        ? null
        : lastEnd(rows, { broker: event.leader, offset: event.fetchOffset, from: before });
    case 'FetchRejected':
      return lastKind(rows, before, 'LogTruncated', 'LeaderElected', 'ClusterOpened');
    case 'LogTruncated':
      return truncationCause(rows, event, before);
    case 'IsrChanged':
      return isrCause(rows, effect, event);
    case 'HighWatermarkAdvanced':
      return highWatermarkCause(rows, event.from, index) ?? previousInStep(effect);
    case 'PromotionRejected':
      return event.error === 'INVALID_RECORD'
        ? lastHighWatermark(rows, before)
        : lastMember(rows, event.broker, before);
    case 'RecordsRead':
      return lastHighWatermark(rows, before);
    case 'CommandRejected':
      return event.error === 'VALUE_ERROR' && event.broker !== null
        ? lastElection(rows, before)
        : null;
    // This includes ProducerRejected: rows do not know producers, and no link is better than a wrong one.
    default:
      return null;
  }
}

function truncationCause(
  rows: ModelRows,
  { cause }: EventOf<'LogTruncated'>,
  before: FrameIndex,
): FrameIndex | null {
  if (cause === 'byHand') return null;
  return cause === 'fetch'
    ? lastKind(rows, before, 'LeaderElected', 'ClusterOpened')
    : lastHighWatermark(rows, before);
}

/**
 * The newest frame at which a log that the response waited for reached the target: for acks=all every captured one
 * (the high watermark plays no part), else the leader's.
 */
function acknowledgementCause(
  rows: ModelRows,
  event: SimulationEvent & EventOf<'ProduceAcknowledged'>,
  from: FrameIndex,
): FrameIndex | null {
  const captured = event.why.compared.flatMap(({ subject }) =>
    subject === undefined ? [] : Number(subject.replace('broker ', '')),
  );
  const waitedFor = captured.length > 0 ? captured : [event.broker];
  const offset = event.nextOffset - 1;
  return newest(waitedFor.map((broker) => lastEnd(rows, { broker, offset, from })));
}

/** The newest frame before `index` at which an in-sync log passed the old high watermark, or the ISR changed. */
function highWatermarkCause(rows: ModelRows, offset: Offset, index: FrameIndex): FrameIndex | null {
  const from = index - 1;
  const mask = rows.isrMasks.at(index) ?? 0;
  const members = rows.brokers.filter((_, column) => (mask & (1 << column)) !== 0);
  const ends = members.map((broker) => lastEnd(rows, { broker, offset, from }));
  return newest([...ends, lastIsr(rows, from)]);
}
