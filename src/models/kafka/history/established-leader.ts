import type { SimulationEvent } from '../../../core/event';
import type { EstablishedLeader } from '../../../core/history';
import {
  checkLossesAbove,
  checkLossOf,
  type ProduceRequests,
} from '../../../core/produce-requests';
import { firstDifference } from '../../../core/log';
import { brokerOf, establishedLeader, type ClusterView } from '../../../core/view';

/** The newest established leader after an event. */
export function observeEstablishedLeader(
  term: EstablishedLeader | null,
  event: SimulationEvent,
  after: ClusterView,
): EstablishedLeader | null {
  const { leaderEpoch } = after.partition;
  if (term === null || leaderEpoch > term.leaderEpoch) {
    const leader = establishedLeader(after);
    if (leader !== null) return { broker: leader.brokerId, leaderEpoch, log: leader.log };
  }
  if (event.type !== 'RecordsAppended' || event.broker !== term?.broker) return term;
  const log = brokerOf(after, term.broker)?.log;
  return log === undefined || event.batch.leaderEpoch !== term.leaderEpoch
    ? term
    : { ...term, log };
}

/**
 * Marks the produce requests that an event loses or brings back. A new leader's log decides that when the broker becomes
 * leader, and not before, since its fetches go on until then. A request is lost at once if its acknowledgement arrives
 * while the leader lacks the record, as one from a deposed leader can.
 */
export function observeLosses(
  produceRequests: ProduceRequests,
  terms: { before: EstablishedLeader | null; now: EstablishedLeader | null },
  event: SimulationEvent,
): ProduceRequests {
  const { before, now } = terms;
  if (now === null) return produceRequests;
  if (before !== null && before.leaderEpoch !== now.leaderEpoch) {
    const common = Math.min(before.log.endOffset, now.log.endOffset);
    return checkLossesAbove(
      produceRequests,
      now.log,
      firstDifference(before.log, now.log) ?? common,
    );
  }
  if (event.type !== 'ProduceAcknowledged') return produceRequests;
  return checkLossOf(produceRequests, now.log, event.request);
}
