import type { Brokers, PartitionEvidence, PartitionState } from '../../evidence';
import { isNextState, without } from '../../explain/partition';
import { beforeFirst } from './inferred';
import type { Outages } from './outages';

/** The replicas. If no line lists them, the members of any ISR, except those that a reassignment took out. */
export function presumedReplicas(partition: PartitionEvidence, outages: Outages): Brokers {
  const { replicas, states } = partition;
  if (replicas !== null) return replicas;
  const members = new Set(states[0] && beforeFirst(states[0], partition, outages).isr);
  const reassigned = new Set<number>();
  let last: PartitionState | undefined;
  for (const state of states) {
    for (const broker of state.removingReplicas ?? []) reassigned.add(broker);
    if (state.isr === null) continue;
    for (const broker of state.isr) members.add(broker);
    if (last !== undefined && endsReassignment(last, state, partition))
      for (const broker of without(last.isr, state.isr)) reassigned.add(broker);
    last = state;
  }
  return [...members].filter((broker) => !reassigned.has(broker) || last?.isr?.includes(broker));
}

/** No other change both adds and removes members (RA-5), except an election that leaves only one (EL-4). */
function endsReassignment(
  before: PartitionState,
  after: PartitionState,
  partition: PartitionEvidence,
): boolean {
  return (
    (after.isr?.length ?? 0) > 1 &&
    isNextState(before, after, partition) &&
    without(after.isr, before.isr).length > 0 &&
    without(before.isr, after.isr).length > 0
  );
}
