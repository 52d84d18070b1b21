/** What held for a partition before the first line about it. */
import { NO_LEADER, type Brokers, type PartitionEvidence, type PartitionState } from '../evidence';
import { brokersOf, isFromOutput, without } from '../explain/partition';
import { addedByReassignments } from '../explain/reassignments';
import { exactly, overlaps, type Bounds } from './bounds';
import { lastInSync } from './last-in-sync';
import { mayBeLink, RECOVERY_MS } from './outage-lines';
import { showsDeparture, type Outage, type Outages } from './outages';

/**
 * When an outage must have gone on to have touched the partition before its first state. The partition may be newer than
 * one that is over, unless it logs a change just after it. Null if the partition is new, or the state has no time.
 */
export function timeBeforeFirst(
  state: PartitionState,
  { states }: PartitionEvidence,
): Bounds | null {
  const { time, leaderEpoch, partitionEpoch } = state;
  if (time === null || ((partitionEpoch ?? leaderEpoch) === 0 && !leaderEpoch)) return null;
  const logged = isFromOutput(state)
    ? states.find((each) => (each.time ?? NaN) >= time && !isFromOutput(each))
    : state;
  return { earliest: Math.min(time, (logged?.time ?? Infinity) - RECOVERY_MS), latest: time };
}

/** Logs that begin with an incident have no earlier state. A replica that an outage explains is taken to have been in sync. */
export function beforeFirst(
  state: PartitionState,
  partition: PartitionEvidence,
  outages: Outages,
): Pick<PartitionState, 'leader' | 'isr'> {
  const { leader, isr, lines, previousLeader } = state;
  const time = timeBeforeFirst(state, partition);
  if (time === null || isr === null) return state;
  if (outages.all.length === 0 && previousLeader === null) return state;
  // A later list can be from after a reassignment, so the first is the best.
  const listed = state.replicas ?? firstListIn(partition);
  const holders = without(listed ?? brokersOf(partition), addedByReassignments(partition));
  const explains = (broker: number) => (outage: Outage) =>
    showsDeparture(outage) &&
    (outage.broker === broker || (mayBeLink(outage) && outage.observers.includes(broker)));
  const gone = without(holders, isr).filter((broker) =>
    [broker, leader ?? NO_LEADER].some((id) => outages.during(id, time).some(explains(broker))),
  );
  // A ZooKeeper controller logs this only for an election, and does not name the old leader.
  const isElection = lines.some(({ form }) => form === 'changedPartition');
  const named =
    state.leaderEpoch === 0
      ? null
      : (previousLeader ?? (isElection ? lastToLeave(listed, state, outages) : null));
  if (named === null || (listed?.includes(named) === false && !outages.of(named).length))
    return {
      leader: leader === NO_LEADER && gone.length > 0 ? null : leader,
      isr: [...new Set([...(lastInSync(state) ?? isr), ...gone])],
    };
  return { leader: named, isr: [...new Set([...isr, ...gone, named])] };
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
  const isCreatedWhole = replicas?.every(
    (broker) => !outages.absenceAt(broker, previous?.time ?? 0),
  );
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

function lastToLeave(
  listed: Brokers | null,
  { time, isr }: PartitionState,
  outages: Outages,
): number | null {
  const isCandidate = (outage: Outage): boolean =>
    outage.removal !== null &&
    outage.leaving.length > 0 &&
    overlaps(outage.removal.time, exactly(time ?? NaN)) &&
    isr?.includes(outage.broker) === false &&
    listed?.includes(outage.broker) !== false;
  return outages.all.findLast(isCandidate)?.broker ?? null;
}
