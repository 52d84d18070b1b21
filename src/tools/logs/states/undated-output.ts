import type { Brokers, PartitionState, ToolOutput } from '../evidence';
import { sameBrokers } from '../explain/partition';

/**
 * An undated output comes first in a history, so a list in the logs would outlast its own. It is taken to be from the end if it
 * shows the last state, which has no list, and lacks an earlier replica. Returns its replicas in that case.
 */
export function replicasAtEnd(
  states: readonly PartitionState[],
  output: ToolOutput | null,
): Brokers | null {
  const last = states.at(-1);
  if (output?.takenAt !== null || last?.replicas !== null || last.leader !== output.leader)
    return null;
  const { isr, replicas } = output;
  if (replicas === null || !sameBrokers(isr, last.isr)) return null;
  const isGone = (broker: number): boolean => !replicas.includes(broker);
  return states.some((state) => (state.replicas ?? state.isr)?.some(isGone)) ? replicas : null;
}

export function withLastReplicas(
  states: readonly PartitionState[],
  replicas: Brokers,
): PartitionState[] {
  return states.map((state, index) =>
    index === states.length - 1 ? { ...state, replicas } : state,
  );
}
