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

export function headlineOf(
  cluster: Cluster,
  episodes: readonly Episode[],
  rows: readonly BrokerRow[],
): string {
  const [past] = episodes
    .toSorted((one, other) => weightOf(other) - weightOf(one))
    .flatMap((episode) => pastClause(episode) ?? []);
  const present = presentClause(cluster, rows);
  return capitalized(past === undefined ? present : t().both(past, present));
}

function pastClause({ kind, brokers, counts, outage }: Episode): string | null {
  const subject = [someBrokers(brokers), brokers.length] as const;
  const length = outage === null || outage.ms === null ? null : lengthText(outage.ms);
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
      return counts.lostReplica > 0 ? t().leftIsrs(subject[0], counts.lostReplica) : null;
    case 'return':
    case 'rejoin':
    case 'preferredElection':
    case 'leaderMove':
    case 'reassignment':
      return null;
  }
}

function presentClause(cluster: Cluster, rows: readonly BrokerRow[]): string {
  const { partitions, oldestOutput, contested, disputed } = cluster.layout;
  const { offline, belowMinIsr } = countsOf(cluster);
  const short = partitions.filter(
    ({ leader, missing }) => leader !== NO_LEADER && missing.length > 0,
  ).length;
  const isKnown = oldestOutput !== null && contested.length + disputed.length === 0;
  if (offline > 0) return (isKnown ? t().offline : t().mayBeOffline)(offline);
  if (belowMinIsr > 0) return (isKnown ? t().rejectWrites : t().mayRejectWrites)(belowMinIsr);
  if (short > 0) return (isKnown ? t().underReplicated : t().mayBeUnderReplicated)(short);
  if (cluster.isInDoubt) {
    const isEveryIsrKnown = partitions.length > 0 && partitions.every(({ isr }) => isr !== null);
    const mayBeOutdated = cluster.layout.lateOutages.length + cluster.layout.troubled.length > 0;
    return isEveryIsrKnown && !mayBeOutdated ? t().noneSeenShort : t().unknown;
  }
  const sole = rows.find(({ leaders }) => leaders === partitions.length);
  return sole !== undefined && rows.length > 1 && partitions.length > 2
    ? t().leadsAll(sole.broker, partitions.length)
    : t().healthy(partitions.length);
}
