import type { Brokers, PartitionFactDetails } from '../evidence';
import type { Observation } from '../store/observation';

/** The values that tell one state from the next. */
export interface StateSummary {
  leader: number | null;
  leaderEpoch: number | null;
  isr: Brokers | null;
}

type StaleReason = Extract<PartitionFactDetails, { kind: 'stale' }>['reason'];

/** What one observation did to a partition's states. */
export interface Step {
  readonly seen: Observation;
  /** `none`: the line gives no state. */
  readonly verdict: 'appended' | 'merged' | 'none' | StaleReason;
  /** The latest state, which later steps may still fill in. */
  readonly state: Readonly<StateSummary> | null;
  readonly isBelief: boolean;
  /** For a proposal, the next ISR line of its broker. */
  readonly answer: Observation | null;
}

/** The replicas that a step proves, if any. */
export function replicasOf({ seen, verdict }: Step): Brokers | null {
  const isKept = verdict === 'appended' || verdict === 'merged' || verdict === 'none';
  return isKept && seen.replicas !== null && seen.replicas.length > 0 ? seen.replicas : null;
}

/** Sorts rows by a number, and keeps the order of equal ones. */
export function sortRows(rows: Int32Array, keyOf: (row: number) => number): Int32Array {
  let sorted = 0;
  for (let previous = -Infinity; sorted < rows.length; sorted++) {
    const key = keyOf(rows[sorted] ?? 0);
    if (key < previous) break;
    previous = key;
  }
  return sorted === rows.length ? rows : rows.slice().sort((a, b) => keyOf(a) - keyOf(b));
}
