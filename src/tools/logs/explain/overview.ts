/**
 * All partitions at a glance. It reads each state once, so it suits tens of thousands of partitions.
 *
 * Unclean elections rank highest, then missing leaders, ISRs below the minimum, and other changes.
 */
import {
  NO_LEADER,
  type Brokers,
  type Evidence,
  type PartitionEvidence,
  type PartitionState,
} from '../evidence';
import { incarnationsOf } from './incarnations';
import { isBelowMinIsr, orderedRuns, without } from './partition';
import { healthOf, presentOf, SEVERITY, type Health } from './present';

export interface PartitionOverview {
  readonly partition: PartitionEvidence;
  /** The worse of the last state and the last tool output. */
  readonly last: PartitionState | null;
  readonly isDisputed: boolean;
  /** Of `last`. */
  readonly health: Health;
  /** From one broker to another, with or without an outage in between. */
  readonly leaderChanges: number;
  readonly leaderLosses: number;
  readonly uncleanElections: number;
  /** Without the changes of the ISR that belong to an election or to the loss of the leader. */
  readonly shrinks: number;
  readonly expansions: number;
  /** Of its topic. */
  readonly deletions: number;
  /** Higher for a partition that is more worth a look. */
  readonly score: number;
}

/** Every partition, the most eventful first. */
export function rankPartitions({
  partitions,
  statelessPartitions,
}: Evidence): readonly PartitionOverview[] {
  return [...partitions, ...statelessPartitions]
    .map(overviewOf)
    .sort((one, other) => other.score - one.score);
}

export function overviewOf(partition: PartitionEvidence): PartitionOverview {
  const counts = {
    leaderChanges: 0,
    leaderLosses: 0,
    uncleanElections: 0,
    shrinks: 0,
    expansions: 0,
    deletions: partition.facts.filter(({ kind }) => kind === 'topicDeleted').length,
  };
  let score = Math.min(partition.facts.length, 3);
  const runs = [];
  for (const { partition: own } of incarnationsOf(partition))
    for (const run of orderedRuns(own)) runs.push({ run, own });
  for (const { run, own } of runs) {
    let leader: number | null = null;
    let lastBroker: number | null = null;
    let isr: Brokers | null = null;
    for (const state of run) {
      const moves = leader !== null && state.leader !== null && state.leader !== leader;
      if (moves && state.leader === NO_LEADER) counts.leaderLosses += 1;
      else if (moves && lastBroker !== null && state.leader !== lastBroker)
        counts.leaderChanges += 1;
      if (state.unclean === true) counts.uncleanElections += 1;
      else {
        const involved = moves ? [lastBroker, state.leader] : [];
        const isOther = (broker: number): boolean => !involved.includes(broker);
        if (without(isr, state.isr).some(isOther)) counts.shrinks += 1;
        if (without(state.isr, isr).some(isOther)) counts.expansions += 1;
      }
      if (state.leader === NO_LEADER || isBelowMinIsr(state, own) === true) score += 10;
      leader = state.leader ?? leader;
      if (leader !== NO_LEADER) lastBroker = leader;
      isr = state.isr ?? isr;
    }
  }
  const { worst: last, isDisputed } = presentOf(partition);
  const health = healthOf(last, partition);
  score +=
    100 * counts.uncleanElections +
    10 * (counts.leaderChanges + counts.leaderLosses) +
    4 * counts.shrinks +
    counts.expansions;
  return { partition, last, isDisputed, health, ...counts, score: score + SEVERITY[health] };
}
