/** All partitions at a glance. It reads each state once, so it suits tens of thousands of partitions. */
import { number } from '../../i18n/format';
import {
  NO_LEADER,
  type Brokers,
  type Evidence,
  type PartitionEvidence,
  type PartitionState,
} from '../evidence';
import type { Finding } from './explanation';
import { LESSONS, type Lesson } from './lessons';
import { logOverview as t } from './messages/log-overview';
import { isBelowMinIsr, isSnapshot, lastStateOf, missingFromIsr, without } from './partition';
import { finding } from './summary';

export type Health = 'noLeader' | 'belowMinIsr' | 'underReplicated' | 'healthy' | 'unknown';

export interface PartitionOverview {
  readonly partition: PartitionEvidence;
  readonly last: PartitionState | null;
  /** Of the last state. */
  readonly health: Health;
  readonly leaderChanges: number;
  readonly uncleanElections: number;
  readonly shrinks: number;
  readonly expansions: number;
  /** Higher for a partition that is more worth a look. */
  readonly score: number;
}

const HEALTH_SCORES = { noLeader: 40, belowMinIsr: 20, underReplicated: 5, unknown: 0, healthy: 0 };
const BROKERS_NAMED = 3;

/** Every partition, the most eventful first. */
export function rankPartitions({
  partitions,
  statelessPartitions,
}: Evidence): readonly PartitionOverview[] {
  return [...partitions, ...statelessPartitions]
    .map(overviewOf)
    .sort((one, other) => other.score - one.score);
}

function overviewOf(partition: PartitionEvidence): PartitionOverview {
  const counts = { leaderChanges: 0, uncleanElections: 0, shrinks: 0, expansions: 0 };
  let leader: number | null = null;
  let isr: Brokers | null = null;
  let score = Math.min(partition.facts.length, 3);
  for (const state of partition.states) {
    if (leader !== null && state.leader !== null && state.leader !== leader)
      counts.leaderChanges += 1;
    if (state.unclean === true) counts.uncleanElections += 1;
    if (without(isr, state.isr).length > 0) counts.shrinks += 1;
    if (without(state.isr, isr).length > 0) counts.expansions += 1;
    if (state.leader === NO_LEADER || isBelowMinIsr(state, partition) === true) score += 10;
    leader = state.leader ?? leader;
    isr = state.isr ?? isr;
  }
  const last = lastStateOf(partition);
  const health = healthOf(last, partition);
  score +=
    100 * counts.uncleanElections +
    6 * counts.leaderChanges +
    4 * counts.shrinks +
    counts.expansions;
  return { partition, last, health, ...counts, score: score + HEALTH_SCORES[health] };
}

function healthOf(state: PartitionState | null, partition: PartitionEvidence): Health {
  if (state === null) return 'unknown';
  if (state.leader === NO_LEADER) return 'noLeader';
  if (isBelowMinIsr(state, partition) === true) return 'belowMinIsr';
  if (missingFromIsr(state).length > 0) return 'underReplicated';
  return state.leader === null || state.isr === null || state.replicas === null
    ? 'unknown'
    : 'healthy';
}

/** What is wrong, and what happened, across all partitions. */
export function summarizeCluster(overviews: readonly PartitionOverview[]): readonly Finding[] {
  const findings: Finding[] = [];
  const report = (
    tone: Finding['tone'],
    say: (count: string, size: number) => string,
    lesson: Lesson | null,
    holds: (overview: PartitionOverview) => boolean,
  ): void => {
    const { length } = overviews.filter(holds);
    if (length > 0) findings.push(finding(tone, say(number(length), length), lesson));
  };
  report('bad', t().unclean, LESSONS.uncleanElection, (each) => each.uncleanElections > 0);
  report('bad', t().noLeader, LESSONS.noLeader, ({ health }) => health === 'noLeader');
  report('bad', t().belowMinIsr, LESSONS.minIsr, ({ health }) => health === 'belowMinIsr');
  report(
    'warning',
    t().underReplicated,
    LESSONS.shrink,
    ({ last }) => last !== null && last.leader !== NO_LEADER && missingFromIsr(last).length > 0,
  );
  findings.push(...missingBrokers(overviews));
  report('neutral', t().leaderChanged, LESSONS.failover, (each) => each.leaderChanges > 0);
  report('neutral', t().shrank, LESSONS.shrink, (each) => each.shrinks > 0);
  if (overviews.every(({ health }) => health === 'healthy'))
    findings.push(finding('good', t().allHealthy));
  else if (findings.length === 0) findings.push(finding('neutral', t().nothingFound));
  return findings;
}

/** The brokers that most ISRs lack. Whether a broker is in sync elsewhere separates an outage from lag. */
function missingBrokers(overviews: readonly PartitionOverview[]): readonly Finding[] {
  const missing = new Map<number, number>();
  const inSync = new Set<number>();
  for (const { last } of overviews) {
    // The last states of a log can be hours apart.
    if (last === null || !isSnapshot(last)) continue;
    for (const broker of missingFromIsr(last)) missing.set(broker, (missing.get(broker) ?? 0) + 1);
    if (last.leader !== NO_LEADER) for (const broker of last.isr ?? []) inSync.add(broker);
  }
  return [...missing]
    .sort(([, one], [, other]) => other - one)
    .slice(0, BROKERS_NAMED)
    .map(([broker, count]) =>
      inSync.has(broker)
        ? finding('warning', t().missingFromSome(broker, number(count), count), LESSONS.shrink)
        : finding('warning', t().missingFromAll(broker), LESSONS.fencing),
    );
}
