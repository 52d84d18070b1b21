/**
 * The present state, and the harm in total.
 *
 * The present says "may" if only logs show it, or if outputs disagree or cover different topics. A count of the past is
 * what the lines prove, so more input can only raise it.
 */
import { capitalized } from '#base/i18n/words';
import { measuredLength, timeParts } from '../../explain/time';
import { isDeparture } from '../../history/outage-lines';
import type { BrokerRow } from '../brokers';
import type { Cluster } from '../cluster';
import type { ClusterHistory } from '../history/episode';
import type { Harm } from '../history/harms';
import { writeErrorsIn, type WriteError } from '../history/write-errors';
import { countsOf } from '../what-if';
import clusterFindings from '#texts/cluster-findings';
import t from '#texts/cluster-headline';

export interface Headline {
  /** Harm that goes on, or else the worst of the past, or else the present state. It always names a possible loss of records. */
  readonly headline: string;
  /** The present state, unless the headline has it. */
  readonly present: string | null;
  /** The totals that the headline does not have. */
  readonly harms: readonly string[];
}

export function headlineOf(
  cluster: Cluster,
  history: ClusterHistory,
  rows: readonly BrokerRow[],
): Headline {
  const { totals, harms } = history;
  const now = presentHarm(cluster);
  const present = now ?? presentClause(cluster, history, rows);
  const counts = countsOf(cluster);
  // A total that the present accounts for would only repeat the findings.
  const beyondNow = (name: 'offline' | 'belowMinIsr' | 'underReplicated'): number =>
    harms[name].count > counts[name] ? harms[name].count : 0;
  const past = (count: number, say: (count: number) => string): string[] =>
    count > 0 ? [say(count)] : [];
  const { offsets } = harms.truncated;
  const losses = [
    ...past(harms.truncated.count, (count) =>
      offsets > count ? t().truncated(offsets, count) : t().someTruncated(count),
    ),
    ...past(harms.unclean, t().hadUncleanElection),
    ...past(harms.outsideIsr, t().mayHaveHadUncleanElection),
  ];
  const errors = writeErrorsIn(cluster.evidence.knownLines);
  const others = [
    ...past(beyondNow('offline'), (count) => withLength(t().wasOffline(count), harms.offline)),
    // Health must not read as the recovery of partitions that are gone.
    ...past(totals.deletedOffline, t().deletedOffline),
    ...past(beyondNow('belowMinIsr'), (count) =>
      withLength(t().wasBelowMinIsr(count), harms.belowMinIsr),
    ),
    ...errorClause(cluster, errors),
    ...past(beyondNow('underReplicated'), t().wasUnderReplicated),
    // A line without a partition may only mention the error's name.
    ...(errors[0]?.partition === null && harms.belowMinIsr.count === 0
      ? [t().mayHaveBeenBlocked]
      : []),
  ];
  const worst = [now ?? others[0] ?? [], losses[0] ?? []].flat();
  // Most truncations follow an ordinary failover.
  const [first = present, second] =
    now === null && harms.unclean + harms.outsideIsr > 0 ? worst.reverse() : worst;
  return {
    headline:
      second === undefined
        ? capitalized(first)
        : t().twoSentences(capitalized(first), capitalized(second)),
    present: first === present ? null : capitalized(present),
    harms: [...losses, ...others]
      .filter((harm) => harm !== first && harm !== second)
      .map(capitalized),
  };
}

/** It says “blocked”, because a retry may have succeeded, and some errors come after the append. */
function errorClause(cluster: Cluster, errors: readonly WriteError[]): string[] {
  const confirmed = errors.find(({ partition }) => cluster.partitionNamed(partition));
  const { partition = null, time = null } = confirmed ?? errors[0] ?? {};
  if (partition === null) return [];
  const hasOthers = errors.some(
    (each) => each.partition !== partition && cluster.partitionNamed(each.partition),
  );
  const harm = confirmed ? t().wereBlocked(partition, hasOthers) : t().someWereBlocked;
  if (time === null) return [harm];
  const { date, clock } = timeParts(time);
  return [t().seenAt(harm, `${date} ${clock.slice(0, 5)}`)];
}

function withLength(harm: string, { longest }: Harm): string {
  const length = measuredLength(longest);
  return length === null ? harm : t().withLongest(harm, length);
}

function presentHarm(cluster: Cluster): string | null {
  const { isCurrent, layout } = cluster;
  const { offline, belowMinIsr } = countsOf(cluster);
  if (offline > 0) return (isCurrent ? t().offline : t().mayBeOffline)(offline);
  if (belowMinIsr > 0) {
    const isAssumed = layout.partitions.some(
      (each) => each.isBelowMinIsr && each.minIsr?.certain === false,
    );
    return (isCurrent && !isAssumed ? t().rejectWrites : t().mayRejectWrites)(belowMinIsr);
  }
  if (layout.mayRejectWrites.length > 0) return t().mayRejectWrites(layout.mayRejectWrites.length);
  const short = layout.partitions.filter(({ missing }) => missing.length > 0).length;
  return short === 0 ? null : (isCurrent ? t().underReplicated : t().mayBeUnderReplicated)(short);
}

function presentClause(
  cluster: Cluster,
  history: ClusterHistory,
  rows: readonly BrokerRow[],
): string {
  const { partitions, reassignments } = cluster.layout;
  if (cluster.isInDoubt || !cluster.isCurrent) return unprovenClause(cluster, history, rows);
  if (reassignments.length > 0)
    return clusterFindings().beingReassigned(reassignments.length, true);
  const sole = rows.find(({ leaders }) => leaders === partitions.length);
  return sole !== undefined && rows.length > 1 && partitions.length > 2
    ? t().leadsAll(sole.broker, partitions.length)
    : t().healthy(partitions.length);
}

/** For an input that shows no problem, but does not prove the present state. */
function unprovenClause(
  {
    evidence,
    layout: { partitions, oldestOutput, lateOutages, troubled, fetchedElsewhere },
  }: Cluster,
  { totals, lastEvents }: ClusterHistory,
  rows: readonly BrokerRow[],
): string {
  const mayBeOutdated = lateOutages.length + troubled.length + fetchedElsewhere.length > 0;
  if (mayBeOutdated || partitions.length === 0 || partitions.some(({ isr }) => isr === null))
    return t().unknown;
  if (oldestOutput !== null) return t().outputInDoubt;
  // Without a list of replicas, only a rejoin for every removal shows that an ISR is whole again.
  const lost = totals.lostReplica;
  const isWhole =
    partitions.every(({ replicas }) => replicas !== null) || (lost > 0 && totals.rejoined >= lost);
  // A broker that is still down may have replicas that no line mentions, and a rejection may be newer than every state.
  const mayGoOn =
    writeErrorsIn(evidence.knownLines).length > 0 ||
    lastEvents.some(
      (event) => isDeparture(event) && rows.every(({ broker }) => broker !== event.broker),
    );
  return isWhole && !mayGoOn && rows.every(({ status }) => status === 'inSync')
    ? t().logsEndWell
    : t().unknown;
}
