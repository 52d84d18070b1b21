/** One sentence: the most important thing that happened, and the worst that still holds. */
import { capitalized } from '../../../i18n/words';
import { NO_LEADER } from '../../evidence';
import { lengthText } from '../../explain/time';
import type { BrokerRow } from '../brokers';
import type { Cluster } from '../cluster';
import { weightOf, type Episode } from '../history/episode';
import { countsOf } from '../what-if';
import { someBrokers } from './factors';
import { clusterHeadline as t } from './messages/cluster-headline';

const SHORT_OUTAGE_MS = 120_000;

export function headlineOf(
  cluster: Cluster,
  episodes: readonly Episode[],
  rows: readonly BrokerRow[],
): string {
  const [past] = episodes
    .toSorted((one, other) => weightOf(other) - weightOf(one))
    .flatMap((episode) => pastClause(episode) ?? []);
  const present = presentClause(cluster, rows, past !== undefined);
  return capitalized(past === undefined ? present : t().both(past, present));
}

function pastClause({ kind, brokers, counts, outage }: Episode): string | null {
  const subject = [someBrokers(brokers), brokers.length] as const;
  const ms = outage?.ms ?? null;
  // A broker that has failed is gone for a session timeout before any line says so, which matters in a short outage.
  const isBound = ms !== null && ms < SHORT_OUTAGE_MS && outage?.wasPlanned === false;
  const length = ms === null ? null : isBound ? t().atLeast(lengthText(ms)) : lengthText(ms);
  switch (kind) {
    case 'uncleanElection':
      return t().hadUncleanElection(counts.newLeader);
    case 'fenced':
    case 'sessionLost':
    case 'shutdown':
      if (length === null) return t()[kind](...subject);
      return (outage?.hasRestarted === true ? t().wasDown : t().wasAway)(...subject, length);
    case 'logDirFailed':
    case 'rollingRestart':
      return t()[kind](...subject);
    case 'lag':
    case 'departure':
      if (counts.offline > 0) return t().wentOffline(counts.offline);
      return counts.lostReplica > 0 ? t().leftIsrs(subject[0], counts.lostReplica) : null;
    case 'return':
    case 'rejoin':
    case 'preferredElection':
    case 'leaderMove':
    case 'reassignment':
      return null;
  }
}

function presentClause(cluster: Cluster, rows: readonly BrokerRow[], hasPast: boolean): string {
  const { partitions, oldestOutput, contested, disputed, lateOutages, troubled } = cluster.layout;
  const { offline, belowMinIsr } = countsOf(cluster);
  const short = partitions.filter(
    ({ leader, missing }) => leader !== NO_LEADER && missing.length > 0,
  ).length;
  const isKnown = oldestOutput !== null && contested.length + disputed.length === 0;
  if (offline > 0) return (isKnown ? t().offline : t().mayBeOffline)(offline);
  if (belowMinIsr > 0) return (isKnown ? t().rejectWrites : t().mayRejectWrites)(belowMinIsr);
  if (short > 0) return (isKnown ? t().underReplicated : t().mayBeUnderReplicated)(short);
  if (cluster.isInDoubt || !isKnown) {
    const mayBeOutdated = lateOutages.length + troubled.length > 0;
    if (mayBeOutdated || partitions.some(({ isr }) => isr === null)) return t().unknown;
    if (oldestOutput !== null) return t().outputInDoubt;
    // Without a list of replicas, only a change shows how large an ISR should be.
    const isSizeKnown = hasPast || partitions.every(({ replicas }) => replicas !== null);
    return isSizeKnown ? t().logsEndWell : t().unknown;
  }
  const sole = rows.find(({ leaders }) => leaders === partitions.length);
  return sole !== undefined && rows.length > 1 && partitions.length > 2
    ? t().leadsAll(sole.broker, partitions.length)
    : t().healthy(partitions.length);
}
