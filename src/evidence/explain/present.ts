/** What holds for a partition now. Nothing proves whether the last tool output or the last logged state is newer. */
import { NO_LEADER, type PartitionEvidence, type PartitionState } from '../evidence';
import { isBelowMinIsr, lastStateOf, missingFromIsr, sameBrokers } from './partition';

export type Health = 'noLeader' | 'belowMinIsr' | 'underReplicated' | 'healthy' | 'unknown';

export const SEVERITY: Readonly<Record<Health, number>> = {
  noLeader: 40,
  belowMinIsr: 20,
  underReplicated: 5,
  unknown: 0,
  healthy: 0,
};

export interface Present {
  /** What the last describe or kcat output shows. */
  readonly output: PartitionState | null;
  /** The end of the partition's history. */
  readonly last: PartitionState | null;
  /** The worse of the two. Null without a state, and for a deleted topic. */
  readonly worst: PartitionState | null;
  /** Whether the two differ in leader or ISR. */
  readonly isDisputed: boolean;
}

export function presentOf(partition: PartitionEvidence): Present {
  const { lastOutput, states } = partition;
  const end = lastStateOf(partition);
  const base = end ?? states.at(-1);
  if (lastOutput === null || base === undefined) {
    return { output: null, last: end, worst: end, isDisputed: false };
  }
  const output = { ...base, ...lastOutput, underMinIsr: null, believed: false };
  if (end === null) return { output, last: null, worst: null, isDisputed: false };
  // No log line marks an observer.
  const last = { ...end, observers: end.observers ?? output.observers };
  const isDisputed =
    (last.leader !== null && last.leader !== output.leader) ||
    (last.isr !== null && !sameBrokers(last.isr, output.isr));
  const worseBy =
    SEVERITY[healthOf(last, partition)] - SEVERITY[healthOf(output, partition)] ||
    (output.isr?.length ?? 0) - (last.isr?.length ?? Infinity);
  return { output, last, worst: worseBy > 0 ? last : output, isDisputed };
}

export function healthOf(state: PartitionState | null, partition: PartitionEvidence): Health {
  if (state === null) return 'unknown';
  if (state.leader === NO_LEADER) return 'noLeader';
  if (isBelowMinIsr(state, partition) === true) return 'belowMinIsr';
  if (missingFromIsr(state).length > 0) return 'underReplicated';
  return state.leader === null || state.isr === null || state.replicas === null
    ? 'unknown'
    : 'healthy';
}
