import type { Brokers, PartitionEvidence } from '../evidence';
import { without, type PartitionId } from '../explain/partition';

/** A reassignment that the last output shows as running. Kafka completes it by itself, at any moment (RA-4). */
export interface Reassignment extends PartitionId {
  /** The ISR once it is complete (RA-5). */
  readonly targetIsr: Brokers;
  /** Null unless it is proven. */
  readonly minIsr: number | null;
}

export function reassignmentOf(evidence: PartitionEvidence): Reassignment | null {
  const { topic, partition, lastOutput, states, facts, minIsr } = evidence;
  if (!lastOutput?.addingReplicas?.length) return null;
  const removing = [...states, ...facts.filter((fact) => fact.kind === 'detailsChanged')].findLast(
    ({ removingReplicas }) => removingReplicas?.length,
  )?.removingReplicas;
  const members = [...new Set([...(lastOutput.isr ?? []), ...lastOutput.addingReplicas])];
  return {
    topic,
    partition,
    targetIsr: without(members, removing ?? []),
    minIsr: minIsr?.certain === true ? minIsr.value : null,
  };
}
