import type { SimulationEvent } from '../../../core/event';
import type { BrokerId, LeaderEpoch } from '../../../core/ids';
import {
  checkLossesAbove,
  checkLossOf,
  type ProduceRequests,
} from '../../../core/produce-requests';
import { firstDifference, type Log } from '../../../core/log';
import { brokerOf, type BrokerView, type ClusterView } from '../../../core/view';

/**
 * The newest leader that took office: the controller names it, and it knows that it leads. `log` is its log as it
 * last appended to it in this term; what its disk loses afterwards is still in there.
 */
export interface EstablishedLeader {
  readonly broker: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly log: Log;
}

/** The legitimate leader once it leads: named by what is registered, and aware of it. Null: nobody is. */
export function establishedLeader(view: ClusterView): BrokerView | null {
  const { leader, leaderEpoch } = view.partition;
  const broker = brokerOf(view, leader);
  if (broker === undefined) return null;
  const { believes } = broker;
  if (believes === null) return broker;
  return believes.leader === leader && believes.leaderEpoch === leaderEpoch ? broker : null;
}

/** The newest term after an event; null where brokers hold no belief of their own (MiniKafka). */
export function observeEstablishedLeader(
  term: EstablishedLeader | null,
  event: SimulationEvent,
  after: ClusterView,
): EstablishedLeader | null {
  if (after.controller === null) return null;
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
 * The ledger with what an event of a cluster loses or brings back. A new leader keeps its log, so that decides when it
 * takes office, and not before: until then its fetches go on. An acknowledgement that arrives when the leader lacks
 * its record (from one who was deposed, or very late) is lost at once.
 */
export function observeLosses(
  ledger: ProduceRequests,
  terms: { before: EstablishedLeader | null; now: EstablishedLeader | null },
  event: SimulationEvent,
): ProduceRequests {
  const { before, now } = terms;
  if (now === null) return ledger;
  if (before !== null && before.leaderEpoch !== now.leaderEpoch) {
    const common = Math.min(before.log.endOffset, now.log.endOffset);
    return checkLossesAbove(ledger, now.log, firstDifference(before.log, now.log) ?? common);
  }
  if (event.type !== 'ProduceAcknowledged') return ledger;
  return checkLossOf(ledger, now.log, event.request);
}
