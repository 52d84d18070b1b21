import type { Brokers, PartitionEvidence } from '../evidence';
import { without, type PartitionId } from '../explain/partition';

/** A reassignment that the last output shows as running. Kafka completes it by itself, at any moment (RA-4). */
export interface Reassignment extends PartitionId {
  /** The replicas once it is complete (RA-5). */
  readonly target: Brokers;
  /** How many of them are then in sync at least, if none leaves the ISR before. Up to Kafka 3.7, it waits only for the new ones. */
  readonly leastInSync: number;
  readonly adding: Brokers;
  /** The replicas of the target that are not in the ISR. */
  readonly awaited: Brokers;
  /** Null unless it is proven. */
  readonly minIsr: number | null;
}

export function reassignmentOf(evidence: PartitionEvidence): Reassignment | null {
  const { topic, partition, lastOutput, states, facts, minIsr } = evidence;
  // A row has both lists or neither.
  if (!lastOutput?.addingReplicas) return null;
  const { addingReplicas: adding, isr, replicas } = lastOutput;
  const listed = [...states, ...facts.filter((fact) => fact.kind === 'detailsChanged')].findLast(
    ({ removingReplicas }) => removingReplicas?.length,
  )?.removingReplicas;
  const removing = (listed ?? []).filter((broker) => replicas?.includes(broker));
  if (adding.length + removing.length === 0) return null;
  const inSync = new Set([...(isr ?? []), ...adding]);
  const target = without([...new Set([...(replicas ?? []), ...inSync])], removing);
  return {
    topic,
    partition,
    target,
    adding,
    awaited: without(target, isr),
    leastInSync: target.filter((broker) => inSync.has(broker)).length,
    minIsr: minIsr?.certain === true ? minIsr.value : null,
  };
}
