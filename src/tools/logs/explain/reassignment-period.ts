import type { Brokers } from '../evidence';
import { without } from './partition';

/** One reassignment in a partition's history. */
export interface ReassignmentPeriod {
  readonly adding: Brokers;
  readonly removing: Brokers;
  /** The index of the state during which it is first seen. */
  readonly from: number;
  /** The index of the state with which it ends. Null while it runs. */
  readonly to: number | null;
  /** False while it runs, and if it was cancelled. */
  readonly isCompleted: boolean;
}

/** A cancellation removes the replicas that were being added. */
export function removedBy({ adding, removing, isCompleted }: ReassignmentPeriod): Brokers {
  return isCompleted ? removing : adding;
}

export function replicasAfter(period: ReassignmentPeriod, before: Brokers): Brokers {
  return without([...before, ...without(period.adding, before)], removedBy(period));
}
