/** What differs from one state of a partition to the next, with the values that a line lacks filled in. */
import { groupBy } from '../../../core/group-by';
import {
  NO_LEADER,
  type Brokers,
  type PartitionEvidence,
  type PartitionFact,
  type PartitionState,
} from '../../evidence';
import { isBelowMinIsr, missingFromIsr, without } from '../../explain/partition';
import type { Assignments } from './assignments';
import { beforeFirst, firstIsr } from './before-first';
import type { Step } from './inferred';
import { beginningOf, returnOf, type Outage, type Outages } from './outages';

/** The last values that any line gave. */
interface Known {
  readonly leader: number | null;
  readonly isr: Brokers | null;
  readonly isBelowMinIsr: boolean;
}

export interface Transition extends Step {
  readonly previous: PartitionState | undefined;
  readonly before: Known;
  /** The previous step is an inferred time without a leader. */
  readonly wasIsrDown: boolean;
  /** Those since the previous state began. */
  readonly factsBefore: readonly PartitionFact[];
  readonly time: number | null;
  readonly leader: number | null;
  readonly isr: Brokers | null;
  /** The broker that stops leading. */
  readonly formerLeader: number | null;
  /** The brokers that stop being in sync, each with the outage that explains it. */
  readonly leaving: readonly { readonly broker: number; readonly outage: Outage | undefined }[];
  /** The ISR lacked a replica before. */
  readonly wasShort: boolean;
  readonly fallsBelowMinIsr: boolean;
  readonly isUnderReplicated: boolean;
}

/** Takes the steps of one partition in their order. */
export class Transitions {
  private readonly factsAfter: ReadonlyMap<number, readonly PartitionFact[]> | null;
  private last: (Pick<Step, 'state' | 'isInferred'> & { readonly known: Known }) | null = null;

  constructor(
    private readonly partition: PartitionEvidence,
    private readonly outages: Outages,
    private readonly assignments: Assignments,
  ) {
    const { facts } = partition;
    this.factsAfter = facts.length === 0 ? null : groupBy(facts, ({ afterState }) => afterState);
  }

  to(step: Step): Transition {
    const { state, stateIndex, isInferred, isFromOutput } = step;
    const before = this.knownBefore(state);
    const previous = this.last?.state;
    const wasIsrDown = this.last?.isInferred === true && before.leader === NO_LEADER;
    const leader = state.leader ?? before.leader;
    const isOffline = leader === NO_LEADER;
    // If the whole ISR went down unlogged, the broker that left last had taken over.
    const lastLeader = isInferred && isOffline ? state.previousLeader : before.leader;
    const formerLeader = before.leader === NO_LEADER || lastLeader === leader ? null : lastLeader;
    const leaderOutage =
      formerLeader === null ? undefined : this.outageOf(formerLeader, step, true);
    // Only the new leader logs the ISR, and a leader that has left an ISR because of an outage is in none.
    const isr =
      state.isr ??
      (leaderOutage && before.isr ? without(before.isr, [leaderOutage.broker]) : before.isr);
    // The last member of a partition without a leader had left already, although the ISR listed it.
    const removed = before.leader === NO_LEADER ? [] : without(before.isr, isr);
    const isLeaderOut = formerLeader !== null && (isOffline || leaderOutage !== undefined);
    const leaving = (
      isLeaderOut && !removed.includes(formerLeader) ? [...removed, formerLeader] : removed
    ).map((broker) => ({
      broker,
      outage: broker === formerLeader ? leaderOutage : this.outageOf(broker, step, false),
    }));
    const isOnlyLoss = isFromOutput && without(isr, before.isr).length === 0;
    const time =
      isOffline && leaderOutage
        ? beginningOf(leaderOutage)
        : ((isOnlyLoss ? timeOfOutages(leaving) : null) ?? state.time);
    const filled = leader === state.leader && isr === state.isr ? state : { ...state, leader, isr };
    const isBelow = isr !== null && isBelowMinIsr(filled, this.partition) === true;

    const known = {
      // Who ended a time without a leader is only a guess, which must not count as a move later.
      leader: isInferred && !isOffline ? null : leader,
      isr,
      isBelowMinIsr: isBelow,
    };
    this.last = { state, isInferred, known };
    return {
      state,
      stateIndex,
      isInferred,
      isFromOutput,
      previous,
      before,
      wasIsrDown,
      factsBefore: this.factsAfter?.get(stateIndex - 1) ?? [],
      time,
      leader,
      isr,
      formerLeader,
      leaving,
      wasShort: before.isr !== null && before.isr.length < this.assignments.sizeAt(stateIndex),
      fallsBelowMinIsr: isBelow && !before.isBelowMinIsr,
      isUnderReplicated: isr !== null && this.isUnderReplicated(step, isr),
    };
  }

  private isUnderReplicated({ state, stateIndex }: Step, isr: Brokers): boolean {
    const adding = this.assignments.beingAdded(stateIndex);
    return state.replicas === null
      ? without(isr, adding).length < this.assignments.sizeAt(stateIndex)
      : without(missingFromIsr({ ...state, isr }), adding).length > 0;
  }

  private knownBefore(state: PartitionState): Known {
    const { last, partition, outages } = this;
    // An undated output comes first in the history, whenever it was taken.
    const isFirstDated =
      state.time !== null && last?.state.time === null && !partition.fromMetadataDump;
    if (last === null || isFirstDated || (state.orderUnknown && !last.isInferred)) {
      const { leader, isr } = beforeFirst(state, partition, outages);
      return { leader, isr, isBelowMinIsr: false };
    }
    if (last.known.isr !== null) return last.known;
    return { ...last.known, isr: firstIsr(state, last.state, partition, outages) };
  }

  /** The outage that explains why a broker has left the ISR. */
  private outageOf(
    broker: number,
    { state, isInferred, isFromOutput }: Step,
    wasLeader: boolean,
  ): Outage | undefined {
    const outage = this.outages.causing(broker, state.time);
    if (outage !== undefined) return outage;
    const latest = this.outages.latest(broker, state.time);
    if (!latest?.departure) return undefined;
    // These show a departure long after it happened. A broker logs that there was no leader only when it is back.
    const isLate = isInferred || (wasLeader && state.leader === NO_LEADER);
    const hasBegunSince =
      (beginningOf(latest) ?? -Infinity) >= (this.last?.state.time ?? -Infinity);
    const back = returnOf(latest);
    const isAway = back === null || (!isFromOutput && back > (state.time ?? Infinity));
    return isLate || (hasBegunSince && isAway) ? latest : undefined;
  }
}

/** An output shows a change at any later time, so the outages that explain all of it date it better. */
function timeOfOutages(leaving: Transition['leaving']): number | null {
  const times = leaving.flatMap(({ outage }) => (outage && beginningOf(outage)) ?? []);
  return times.length > 0 && times.length === leaving.length ? Math.max(...times) : null;
}
