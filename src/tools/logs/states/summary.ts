import type { Brokers } from '../evidence';
import type { Rows } from '../store/rows';
import { dumpSteps } from './dump-steps';
import { logSteps } from './log-steps';
import { rowsOf, type PartitionRows } from './partitions';
import { replicasOf, type StateSummary, type Step } from './step';

/** A longer history is computed twice instead of being held in memory. */
const HELD_STATES = 10_000;

/** All states of a partition, without their lines. No limit shortens them. */
export interface PartitionSummary {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: Brokers | null;
  readonly states: Iterable<Readonly<StateSummary>>;
}

/** Null if the partition has no state. */
export function summaryOf(store: Rows, entry: PartitionRows): PartitionSummary | null {
  const { topic, partition, observed, dumped } = entry;
  const steps = () =>
    observed === null || dumped.length > 0
      ? dumpSteps(store, rowsOf(store, dumped))
      : logSteps(store, rowsOf(store, [observed]));
  let replicas: Brokers | null = null;
  const held: StateSummary[] = [];
  for (const step of steps()) {
    replicas = replicasOf(step) ?? replicas;
    if (step.verdict === 'appended' && step.state && held.length < HELD_STATES)
      held.push(step.state);
  }
  if (held.length === 0) return null;
  const states = held.length < HELD_STATES ? held : finishedStates(steps());
  return { topic, partition, replicas, states };
}

/** A state is complete once the next one begins. */
function* finishedStates(steps: Iterable<Step>): Generator<StateSummary> {
  let last: StateSummary | null = null;
  for (const { state } of steps) {
    if (last !== null && state !== last) yield last;
    last = state;
  }
  if (last !== null) yield last;
}
