import type { Brokers, PartitionEvidence } from '../evidence';
import { without, type PartitionId } from '../explain/partition';

/** A reassignment that the last output shows as running. Kafka completes it by itself, at any moment (RA-4). */
export interface Reassignment extends PartitionId {
  /** The smallest ISR that it can end with, if no member leaves before (RA-4, RA-5). */
  readonly targetIsr: Brokers;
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
  const awaited = removing.length > adding.length ? (replicas ?? []) : adding;
  return {
    topic,
    partition,
    targetIsr: without([...new Set([...(isr ?? []), ...awaited])], removing),
    minIsr: minIsr?.certain === true ? minIsr.value : null,
  };
}
