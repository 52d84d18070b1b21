/** A partition's states, and between them those that no line gives. */
import { NO_LEADER, type PartitionEvidence, type PartitionState } from '../../evidence';
import { isFromOutput, sameBrokers } from '../../explain/partition';
import { offlinePeriodsIn } from './offline-periods';
import type { Outages } from './outages';

export interface Step {
  readonly state: PartitionState;
  /** For an inferred state, that of the nearest real one. */
  readonly stateIndex: number;
  readonly isInferred: boolean;
  /** Only an output shows it, so it began at some time before its own. */
  readonly isFromOutput: boolean;
}

const UNLOGGED = {
  leaderEpoch: null,
  previousLeader: null,
  unclean: null,
  underMinIsr: null,
  orderUnknown: false,
  lines: [],
} as const;

export function withOfflinePeriods(
  partition: PartitionEvidence,
  outages: Outages,
  hasOutputs: boolean,
): Step[] {
  const { states, lastOutput } = partition;
  const periodsBefore = offlinePeriodsIn(partition, outages, hasOutputs);
  const steps: Step[] = [];
  function infer(stateIndex: number, values: Partial<PartitionState>, isOutput = false): void {
    const nearest = states[stateIndex];
    if (nearest === undefined) return;
    const state = { ...nearest, ...UNLOGGED, ...values };
    steps.push({ state, stateIndex, isInferred: true, isFromOutput: isOutput });
  }
  for (let index = 0; index <= states.length; index += 1) {
    const nearest = Math.max(0, index - 1);
    for (const { broker, from, ledAgainAt, isLast } of periodsBefore?.(index) ?? []) {
      infer(nearest, { leader: NO_LEADER, isr: [], time: from, previousLeader: broker });
      const led = { leader: broker, isr: [broker] };
      if (ledAgainAt !== null) infer(nearest, { ...led, time: ledAgainAt });
      // An output that repeats the last state has no step of its own.
      else if (isLast && isLedInLaterOutput(partition, broker))
        infer(nearest, { ...led, time: lastOutput?.takenAt ?? null }, true);
    }
    const state = states[index];
    if (state !== undefined && !isEarlyCopy(states, index))
      steps.push({
        state,
        stateIndex: index,
        isInferred: false,
        isFromOutput: isFromOutput(state),
      });
  }
  return steps;
}

function isLedInLaterOutput(
  { lastOutput, lateOutages }: PartitionEvidence,
  broker: number,
): boolean {
  return lastOutput !== null && lastOutput.leader !== NO_LEADER && !lateOutages.includes(broker);
}

/** If the steps end with an inferred time without a leader, the broker that left last. */
export function lastToLead(steps: readonly Step[]): number | null {
  const last = steps.at(-1);
  return last?.isInferred === true && last.state.leader === NO_LEADER
    ? last.state.previousLeader
    : null;
}

/**
 * With a clock that is a little behind, a follower logs a new ISR before the leader proposes it. The proposal names the old
 * ISR, which then seems to return, and the same partition epoch follows again.
 */
function isEarlyCopy(states: readonly PartitionState[], index: number): boolean {
  const [early, proposed, again] = [states[index], states[index + 1], states[index + 2]];
  return (
    early !== undefined &&
    early.partitionEpoch !== null &&
    proposed?.partitionEpoch === null &&
    again?.partitionEpoch === early.partitionEpoch &&
    again.leader === early.leader &&
    sameBrokers(again.isr, early.isr)
  );
}
