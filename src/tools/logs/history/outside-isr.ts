// An unmarked election from outside the ISR and the ELR may have been unclean. It counts if no version is missing,
// that whole ISR had gone down or the topic allows unclean elections. It does not if a KRaft controller's log has a
// fencing or an unfencing in the two minutes before, since that log would have the mark too.

import { bisectLeft } from 'd3';
import {
  NO_LEADER,
  type BrokerEvent,
  type PartitionEvidence,
  type PartitionState,
} from '../evidence';
import { isBelowMinIsr, isNextState } from '../explain/partition';

/** How long before and after a broker's line about an election the controller can have logged its cause. */
const CAUSE_MS = { before: 120_000, after: 5_000 };

/**
 * Whether a state's leader was in neither the ISR nor the ELR before (EL-2), in an election that is not marked clean or
 * unclean. `wasIsrDown` says that every member of the last ISR was gone before the election.
 */
export function isElectedOutsideIsr(
  partition: PartitionEvidence,
  stateIndex: number,
  wasIsrDown: boolean,
): boolean {
  const { states, facts, uncleanElection } = partition;
  const [before, after] = [states[stateIndex - 1], states[stateIndex]];
  if (before === undefined || after?.unclean !== null || after.orderUnknown) return false;
  const { leader, isr } = after;
  // An unclean election leaves only the new leader in the ISR (EL-4).
  if (leader === null || (isr?.length ?? 1) > 1) return false;
  const last = before.leader === NO_LEADER && !before.isr?.length ? states[stateIndex - 2] : before;
  if (!last?.isr?.length) return false;
  const eligible = [
    last.isr,
    last.elr,
    before.elr,
    before.addingReplicas,
    ...facts.map((fact) =>
      fact.kind === 'detailsChanged' && fact.afterState === stateIndex - 1 ? fact.elr : null,
    ),
  ];
  if (eligible.some((brokers) => brokers?.includes(leader))) return false;
  // A Kafka that logs an ELR marks an unclean election just before the new leader's start (EL-8). A log that also has
  // skipped state changes was not filtered down to the starts, so it would have that mark.
  const hasOwnStart = after.lines.some(({ form }) => form === 'leaderStarts');
  const logsElr = ({ elr, lines }: PartitionState): boolean =>
    elr !== null && lines.some(({ form }) => form.startsWith('skippedBecome'));
  // Below the minimum, the members that left last are eligible, although a leader's start does not list them (ELR-1).
  // If the minimum is unknown, that is likely only with three or more replicas.
  const mayBeClean =
    hasOwnStart || (isBelowMinIsr(last, partition) ?? (partition.replicas?.length ?? 0) > 2);
  if (mayBeClean && last.elr === null && states.some(logsElr)) return false;
  // Losing the leader takes a version that no broker logs, and no replica can rejoin without a leader.
  if (wasIsrDown) return true;
  // If a state may be missing in between, a rejoin is the likelier reason, unless the topic allows unclean elections.
  const isDirect =
    isNextState(before, after, partition) &&
    (last === before || isNextState(last, before, partition));
  return isDirect || uncleanElection?.value === true;
}

/**
 * Tells whether a KRaft controller's log covers an election, by a fencing or an unfencing just before it. A log of another
 * period, or one that has a gap there, proves nothing.
 */
export function controllerLogIn(events: readonly BrokerEvent[]): (time: number | null) => boolean {
  const times = events
    .filter(({ kind }) => kind === 'fenced' || kind === 'unfenced')
    .flatMap(({ lines }) => lines.filter(({ form }) => form === 'controllerBroker'))
    .flatMap(({ time }) => time ?? [])
    .sort((one, other) => one - other);
  return (time) =>
    time !== null &&
    (times[bisectLeft(times, time - CAUSE_MS.before)] ?? Infinity) <= time + CAUSE_MS.after;
}
