/** What held for a partition before the first line about it. */
import {
  NO_LEADER,
  type Brokers,
  type PartitionEvidence,
  type PartitionState,
} from '../../evidence';
import { isFromOutput, without } from '../../explain/partition';
import { addedByReassignments } from '../../explain/reassignments';
import { beginningOf, returnOf, type Outages } from './outages';

/**
 * Logs that begin with an incident have no earlier state, but a broker that is missing in a state logged as it went away was in
 * the ISR, and the new leader names the one before it.
 */
export function beforeFirst(
  state: PartitionState,
  partition: PartitionEvidence,
  outages: Outages,
): Pick<PartitionState, 'leader' | 'isr'> {
  const { leader, leaderEpoch, isr, time, lines, previousLeader } = state;
  if (time === null || isr === null || isFromOutput(state)) return state;
  // A ZooKeeper controller logs this only for an election, and does not name the old leader.
  const isElection = leaderEpoch !== 0 && lines.some(({ form }) => form === 'changedPartition');
  // A later list can be from after a reassignment, so the first is the best, and the old leader counts in any case.
  const listed = state.replicas ?? firstListIn(partition);
  const holders = new Set([
    ...(listed ?? (isElection ? outages.brokers : [])),
    previousLeader ?? NO_LEADER,
  ]);
  // It has left the ISR in this change, although no line may say why.
  const isFormerLeader = (broker: number): boolean =>
    leaderEpoch !== 0 && broker === previousLeader && listed?.includes(broker) !== false;
  const gone = without([...holders], isr).filter(
    (broker) => isFormerLeader(broker) || outages.causing(broker, time),
  );
  const named = previousLeader ?? (isElection ? lastToLeave(gone, time, outages) : null);
  const isNamedKnown = named !== null && (isr.includes(named) || gone.includes(named));
  const isGuess = isElection && listed === null;
  return {
    leader: isNamedKnown ? named : leader,
    isr: [...isr, ...gone.filter((broker) => !isGuess || broker === named)],
  };
}

/** The ISR before `state`, if earlier lines give none. A new partition's ISR has every replica that is running. */
export function firstIsr(
  state: PartitionState,
  previous: PartitionState | undefined,
  partition: PartitionEvidence,
  outages: Outages,
): Brokers | null {
  const isFirstChange = previous?.partitionEpoch === 0 && state.partitionEpoch === 1;
  const listed = isFirstChange ? (state.replicas ?? firstListIn(partition)) : null;
  const replicas = listed && without(listed, addedByReassignments(partition));
  const isCreatedWhole =
    isFirstChange &&
    replicas?.every((broker) => {
      const outage = outages.latest(broker, previous.time);
      return outage === undefined || (returnOf(outage) ?? Infinity) <= (previous.time ?? 0);
    });
  return isCreatedWhole === true ? replicas : beforeFirst(state, partition, outages).isr;
}

function firstListIn({ states, facts, replicas }: PartitionEvidence): Brokers | null {
  const listedAt = states.findIndex((state) => state.replicas !== null);
  for (const fact of facts) {
    if (listedAt >= 0 && fact.afterState >= listedAt) break;
    if (fact.kind === 'detailsChanged' && fact.replicas !== null) return fact.replicas;
  }
  return states[listedAt]?.replicas ?? replicas;
}

function lastToLeave(brokers: Brokers, time: number, outages: Outages): number | null {
  const leftAt = (broker: number): number => {
    const outage = outages.causing(broker, time);
    return (outage && beginningOf(outage)) ?? -Infinity;
  };
  return brokers.toSorted((one, other) => leftAt(other) - leftAt(one))[0] ?? null;
}
