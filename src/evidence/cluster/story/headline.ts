/**
 * One sentence: the most important thing that happened, and the worst that still holds.
 *
 * An unclean election comes first, then an outage or lag that still blocks writes, and the stop of a drained broker
 * last. The sentence says "may" if only logs show the present, or if outputs disagree or cover different topics. An
 * outage is measured from the broker's fencing or shutdown to its unfencing, and has no length if only an output shows
 * its end.
 */
import { capitalized } from '../../../i18n/words';
import { NO_LEADER } from '../../evidence';
import { without } from '../../explain/partition';
import { lengthText } from '../../explain/time';
import { isServing, type BrokerRow } from '../brokers';
import type { Cluster } from '../cluster';
import type { Effect } from '../history/changes';
import {
  isUnended,
  shrinksOf,
  weightOf,
  type ClusterHistory,
  type Episode,
} from '../history/episode';
import { countsOf } from '../what-if';
import { someBrokers } from './factors';
import { clusterFindings } from './messages/cluster-findings';
import { clusterHeadline as t } from './messages/cluster-headline';

const SHORT_OUTAGE_MS = 120_000;
/** The shortest outage stands for all only if it is this share of the longest. */
const SIMILAR = 0.7;

interface Present {
  readonly text: string;
  /** How many partitions are proven to be offline, if any are. */
  readonly offline?: number;
  readonly isWell?: true;
}

export function headlineOf(
  cluster: Cluster,
  { episodes, omittedEpisodes }: ClusterHistory,
  rows: readonly BrokerRow[],
): string {
  const main = mainEpisode(cluster, episodes, rows);
  const present = presentClause(cluster, episodes, rows, main);
  const deleted = totalIn(episodes, 'deletedOffline');
  // Health must not read as the recovery of partitions that are gone.
  const loss = present.isWell && deleted > 0 ? t().deletedOffline(deleted) : null;
  if (main === undefined) return capitalized(loss ? t().both(loss, present.text) : present.text);
  const past = pastClause(main, episodes, omittedEpisodes > 0) ?? '';
  if (loss !== null) return capitalized(t().both(past, loss));
  const { offline, belowMinIsr } = main.counts;
  if (main.kind !== 'logDirFailed' && goesOn(main, rows) && present.offline === offline)
    return capitalized(t().both(past, t().stillOffline(offline)));
  const wasTrouble = main.outage?.wasPlanned !== true || offline + belowMinIsr > 0;
  return capitalized((present.isWell && wasTrouble ? t().but : t().both)(past, present.text));
}

/** An outage that is over must not seem to cause the harm of one that goes on. Only a possible loss of records comes first. */
function mainEpisode(
  cluster: Cluster,
  episodes: readonly Episode[],
  rows: readonly BrokerRow[],
): Episode | undefined {
  const ranked = episodes
    .toSorted((one, other) => weightOf(other) - weightOf(one))
    .filter((episode) => pastClause(episode, episodes) !== null);
  const worst =
    ranked.find((episode) => !isOfDrainedBrokers(episode, episodes, rows, cluster)) ?? ranked[0];
  if (worst?.kind === 'uncleanElection' || worst?.kind === 'electionOutsideIsr') return worst;
  return ranked.find((episode) => goesOn(episode, rows)) ?? worst;
}

/** Whether it changed nothing, and a reassignment or a sound output explains why its brokers have no replica. */
function isOfDrainedBrokers(
  { brokers, counts }: Episode,
  all: readonly Episode[],
  rows: readonly BrokerRow[],
  { isInDoubt }: Cluster,
): boolean {
  const isDrained = (id: number): boolean =>
    (!isInDoubt ||
      all.some((other) => other.kind === 'reassignment' && other.brokers.includes(id))) &&
    rows.every(({ broker, replicas }) => broker !== id || replicas === 0);
  return Object.values(counts).every((count) => count === 0) && brokers.every(isDrained);
}

/** Whether it has stopped writes to some partition, and one of its brokers is not back. */
function goesOn(episode: Episode, rows: readonly BrokerRow[]): boolean {
  const { kind, counts, brokers } = episode;
  const own = rows.filter(({ broker }) => brokers.includes(broker));
  if (kind === 'lag')
    return (
      counts.belowMinIsr > 0 &&
      own.some(({ missingFrom }) => missingFrom.some((each) => each.isBelowMinIsr))
    );
  return (
    (isUnended(episode) || kind === 'departure') &&
    counts.offline + counts.belowMinIsr > 0 &&
    !own.every(isServing)
  );
}

function pastClause(episode: Episode, all: readonly Episode[], hasOmitted = false): string | null {
  const { kind, brokers, counts, outage } = episode;
  const subject = [someBrokers(brokers), brokers.length] as const;
  const length = lengthOf(outage);
  switch (kind) {
    case 'uncleanElection':
      return t().hadUncleanElection(counts.newLeader);
    case 'electionOutsideIsr':
      return t().mayHaveHadUncleanElection(counts.newLeader);
    case 'fenced':
    case 'sessionLost':
    case 'shutdown': {
      if (counts.offline > 0) return t().outageTookOffline(subject[0], counts.offline);
      if (length === null)
        return kind === 'sessionLost' ? t().sessionLost(subject[0]) : t()[kind](...subject);
      const alike = all.filter(
        (other) => other.kind === kind && other.brokers.join() === brokers.join(),
      );
      const longest = Math.max(...alike.map((other) => other.outage?.ms?.longest ?? 0));
      const shared = all.filter(
        (other) => other.kind === kind && without(brokers, other.brokers).length === 0,
      );
      const mayBeMore = hasOmitted || shared.length > alike.length;
      if (alike.length > 1)
        return t().wasAwayOften(...subject, alike.length, mayBeMore, lengthText(longest));
      return (outage?.hasRestarted === true ? t().wasDown : t().wasAway)(...subject, length);
    }
    case 'logDirFailed':
      return t().logDirFailed(subject[0]);
    case 'rollingRestart':
      if (counts.offline > 0) return t().restartTookOffline(counts.offline);
      if (counts.belowMinIsr > 0) return t().restartBlockedWrites(counts.belowMinIsr);
      return t().rollingRestart(subject[0]);
    case 'lag': {
      const [leader, ...others] = new Set(Array.from(shrinksOf(episode), (each) => each.leader));
      if (leader === undefined) return null;
      return others.length === 0 && brokers.length > 1 && leader !== NO_LEADER
        ? t().removedFollowers(leader, counts.lostReplica)
        : t().leftIsrs(subject[0], counts.lostReplica);
    }
    case 'departure': {
      if (counts.offline === 0)
        return counts.lostReplica > 0 ? t().leftIsrs(subject[0], counts.lostReplica) : null;
      // Each broker has an episode of its own, even if one output shows them all.
      const together = all.filter((other) => other.kind === kind && other.time === episode.time);
      return t().wentOffline(totalIn(together, 'offline'));
    }
    case 'return':
    case 'rejoin':
    case 'preferredElection':
    case 'leaderMove':
    case 'reassignment':
    case 'deletion':
      return null;
  }
}

function lengthOf(outage: Episode['outage']): string | null {
  if (outage === null || outage.ms === null) return null;
  const { shortest, longest } = outage.ms;
  if (shortest < SIMILAR * longest) return t().upTo(lengthText(longest));
  // A broker that has failed is gone for a session timeout before any line says so, which matters in a short outage.
  const isBound = longest < SHORT_OUTAGE_MS && !outage.wasPlanned;
  if (isBound) return t().atLeast(lengthText(shortest));
  const length = lengthText(longest);
  return lengthText(shortest) === length ? length : t().upTo(length);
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
  if (offline > 0)
    return isCurrent
      ? { text: t().offline(offline), offline }
      : { text: t().mayBeOffline(offline) };
  if (belowMinIsr > 0) {
    const isAssumed = partitions.some(
      (each) => each.isBelowMinIsr && each.minIsr?.certain === false,
    );
    return {
      text: (isCurrent && !isAssumed ? t().rejectWrites : t().mayRejectWrites)(belowMinIsr),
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
    return { text };
  }
  if (cluster.isInDoubt || !isCurrent) return unprovenClause(cluster, episodes, rows);
  if (reassignments.length > 0)
    return { text: clusterFindings().beingReassigned(reassignments.length, true) };
  const sole = rows.find(({ leaders }) => leaders === partitions.length);
  return sole !== undefined && rows.length > 1 && partitions.length > 2
    ? { text: t().leadsAll(sole.broker, partitions.length) }
    : { text: t().healthy(partitions.length), isWell: true };
}

function totalIn(episodes: readonly Episode[], effect: Effect): number {
  return episodes.reduce((sum, { counts }) => sum + counts[effect], 0);
}

/** For an input that shows no problem, but does not prove the present state. */
function unprovenClause(
  { layout: { partitions, oldestOutput, lateOutages, troubled } }: Cluster,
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
  return isWhole && rows.every(({ status }) => status === 'inSync')
    ? { text: t().logsEndWell, isWell: true }
    : { text: t().unknown };
}
