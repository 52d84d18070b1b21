/**
 * What users suffered, the worst first: a possible loss of committed records, what still holds, and then what is over.
 *
 * The present says "may" if only logs show it, or if outputs disagree or cover different topics. A count or a length of the
 * past is what the lines prove, so more input can only raise it.
 */
import { capitalized } from '../../../../i18n/words';
import { NO_LEADER } from '../../evidence';
import { lengthText, timeParts } from '../../explain/time';
import { isNarrow } from '../../history/bounds';
import type { BrokerRow } from '../brokers';
import type { Cluster } from '../cluster';
import type { Effect } from '../history/effects';
import { isUnended, type ClusterHistory, type Episode } from '../history/episode';
import type { Harm } from '../history/harms';
import { writeErrorsIn, type WriteError } from '../history/write-errors';
import { countsOf } from '../what-if';
import { mayHaveLostCommitted } from './cause';
import { someBrokers } from './factors';
import { clusterFindings } from './messages/cluster-findings';
import { clusterHeadline as t } from './messages/cluster-headline';

/** Beside a loss of committed records. */
const HARMS_NAMED = 2;

interface Present {
  readonly text: string;
  /** The harm that goes on, and how many partitions suffer it. */
  readonly harm?: {
    readonly kind: 'offline' | 'belowMinIsr' | 'underReplicated';
    readonly count: number;
  };
}

export interface Headline {
  /** Null if no harm is known, so that the main episode says more. */
  readonly harm: string | null;
  /** The present state, unless `harm` has it. */
  readonly present: string | null;
}

export function headlineOf(
  cluster: Cluster,
  history: ClusterHistory,
  rows: readonly BrokerRow[],
  main: Episode | undefined,
): Headline {
  const { episodes, harms } = history;
  const present = presentClause(cluster, episodes, rows, main);
  const past = (
    kind: NonNullable<Present['harm']>['kind'],
    say: (count: number) => string,
  ): string[] => {
    const { count } = harms[kind];
    const goesOnNow = present.harm?.kind === kind;
    // Outputs alone show a state, but not how long it lasted.
    const isOver =
      episodes.length > 0 &&
      (goesOnNow ? kind === 'offline' && count > present.harm.count : count > 0);
    return [
      ...(goesOnNow ? [present.text] : []),
      ...(isOver
        ? [kind === 'underReplicated' ? say(count) : withLength(say(count), harms[kind])]
        : []),
    ];
  };
  const deleted = totalIn(episodes, 'deletedOffline');
  const loss = lossClause(history);
  const isLossLikely = episodes.some(mayHaveLostCommitted);
  const isOffline = present.harm?.kind === 'offline' || harms.offline.count > 0;
  const blocked = past('belowMinIsr', t().wasBelowMinIsr);
  const errors =
    blocked.length > 0 ? harms.otherErrors : writeErrorsIn(cluster.evidence.knownLines);
  const clauses = [
    ...past('offline', present.harm?.kind === 'offline' ? t().wasOfflineInAll : t().wasOffline),
    // Health must not read as the recovery of partitions that are gone.
    ...(deleted > 0 ? [t().deletedOffline(deleted)] : []),
    ...blocked,
    ...errorClause(cluster, errors),
    ...(harms.mayBeOffline > 0 && !isOffline ? [t().mayHaveBeenOffline(harms.mayBeOffline)] : []),
    ...hangClause(main),
    ...(isLossLikely || loss === null ? [] : [loss]),
    // A partition that is offline or below its minimum is under-replicated too.
    ...(harms.underReplicated.count >
    Math.max(harms.offline.count + harms.mayBeOffline, harms.belowMinIsr.count)
      ? past('underReplicated', t().wasUnderReplicated)
      : []),
    // A line without a partition may only mention the error's name.
    ...(errors[0]?.partition === null ? [t().mayHaveBeenBlocked] : []),
  ];
  const [first, second] = [...new Set([...(present.harm ? [present.text] : []), ...clauses])].slice(
    0,
    HARMS_NAMED,
  );
  const rest = first && capitalized(second === undefined ? first : t().both(first, second));
  // A possible loss is always named.
  const ofLoss = loss === null || loss === first || loss === second ? [] : [capitalized(loss)];
  const ofRest = rest === undefined ? [] : [rest];
  const [lead = null, more] = isLossLikely ? [...ofLoss, ...ofRest] : [...ofRest, ...ofLoss];
  return {
    harm: lead === null || more === undefined ? lead : t().twoSentences(lead, more),
    present: present.harm ? null : capitalized(present.text),
  };
}

function lossClause({ harms: { truncated }, episodes }: ClusterHistory): string | null {
  const electionsOf = (kind: Episode['kind']): number =>
    totalIn(
      episodes.filter((each) => each.kind === kind),
      'newLeader',
    );
  const [unclean, outside] = [electionsOf('uncleanElection'), electionsOf('electionOutsideIsr')];
  if (truncated.count > 0 && truncated.count >= unclean)
    return truncated.offsets > truncated.count
      ? t().truncated(truncated.offsets, truncated.count)
      : t().someTruncated(truncated.count);
  if (unclean > 0) return t().hadUncleanElection(unclean);
  return outside > 0 ? t().mayHaveHadUncleanElection(outside) : null;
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

function withLength(harm: string, { count, longest }: Harm): string {
  if (longest.earliest === 0) return harm;
  if (isNarrow(longest))
    return (count === 1 ? t().forLength : t().forUpTo)(harm, lengthText(longest.latest));
  return (count === 1 ? t().forAtLeast : t().longestAtLeast)(harm, lengthText(longest.earliest));
}

function hangClause(episode: Episode | undefined): string[] {
  if (!episode?.hang) return [];
  const { ms, isProven } = episode.hang;
  const harm = (isProven ? t().hung : t().mayHaveHung)(episode.counts.lostReplica);
  return [ms === 0 ? harm : (isProven ? t().forAtLeast : t().forUpTo)(harm, lengthText(ms))];
}

function presentClause(
  cluster: Cluster,
  episodes: readonly Episode[],
  rows: readonly BrokerRow[],
  main: Episode | undefined,
): Present {
  const { partitions, reassignments } = cluster.layout;
  const { offline, belowMinIsr } = countsOf(cluster);
  const short = partitions.filter(
    ({ leader, missing }) => leader !== NO_LEADER && missing.length > 0,
  ).length;
  const { isCurrent } = cluster;
  if (offline > 0) {
    const text = (isCurrent ? t().offline : t().mayBeOffline)(offline);
    return { text, harm: { kind: 'offline', count: offline } };
  }
  if (belowMinIsr > 0) {
    const isAssumed = partitions.some(
      (each) => each.isBelowMinIsr && each.minIsr?.certain === false,
    );
    return {
      text: (isCurrent && !isAssumed ? t().rejectWrites : t().mayRejectWrites)(belowMinIsr),
      harm: { kind: 'belowMinIsr', count: belowMinIsr },
    };
  }
  if (short > 0) {
    const absent = rows.flatMap(({ broker, missingFrom }) =>
      missingFrom.length > 0 ? broker : [],
    );
    // The first clause must not seem to be the cause of what other brokers do.
    const text =
      main === undefined || absent.every((broker) => main.brokers.includes(broker))
        ? (isCurrent ? t().underReplicated : t().mayBeUnderReplicated)(short)
        : (isCurrent ? t().missing : t().mayBeMissing)(short, someBrokers(absent));
    return { text, harm: { kind: 'underReplicated', count: short } };
  }
  if (cluster.isInDoubt || !isCurrent) return unprovenClause(cluster, episodes, rows);
  if (reassignments.length > 0)
    return { text: clusterFindings().beingReassigned(reassignments.length, true) };
  const sole = rows.find(({ leaders }) => leaders === partitions.length);
  return sole !== undefined && rows.length > 1 && partitions.length > 2
    ? { text: t().leadsAll(sole.broker, partitions.length) }
    : { text: t().healthy(partitions.length) };
}

function totalIn(episodes: readonly Episode[], effect: Effect): number {
  return episodes.reduce((sum, { counts }) => sum + counts[effect], 0);
}

/** For an input that shows no problem, but does not prove the present state. */
function unprovenClause(
  { evidence, layout: { partitions, oldestOutput, lateOutages, troubled } }: Cluster,
  episodes: readonly Episode[],
  rows: readonly BrokerRow[],
): Present {
  const mayBeOutdated = lateOutages.length + troubled.length > 0;
  if (mayBeOutdated || partitions.length === 0 || partitions.some(({ isr }) => isr === null))
    return { text: t().unknown };
  if (oldestOutput !== null) return { text: t().outputInDoubt };
  // Without a list of replicas, only a rejoin for every removal shows that an ISR is whole again.
  const lost = totalIn(episodes, 'lostReplica');
  const isWhole =
    partitions.every(({ replicas }) => replicas !== null) ||
    (lost > 0 && totalIn(episodes, 'rejoined') >= lost);
  // A broker that is still down may have replicas that no line mentions, and a rejection may be newer than every state.
  const mayGoOn =
    writeErrorsIn(evidence.knownLines).length > 0 ||
    episodes
      .filter(isUnended)
      .some(({ brokers }) => brokers.some((id) => rows.every(({ broker }) => broker !== id)));
  return isWhole && !mayGoOn && rows.every(({ status }) => status === 'inSync')
    ? { text: t().logsEndWell }
    : { text: t().unknown };
}
