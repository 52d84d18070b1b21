/**
 * Chooses the most likely cause. Where there is harm, an episode qualifies only if it did harm itself, or if it kept a
 * broker from a harmed partition's ISR at the time when that harm began.
 */
import { CLOCK_SKEW_MS, exactly, type Bounds } from '../../history/bounds';
import { RECOVERY_MS, UNNOTICED_MS } from '../../history/outage-lines';
import { isServing, type BrokerRow } from '../brokers';
import type { Cluster } from '../cluster';
import { isUnended, weightOf, type ClusterHistory, type Episode } from '../history/episode';
import { boundsOf, type UnexplainedHarm } from '../history/unexplained';

/** These end trouble, or are no trouble. */
const HARMLESS: readonly Episode['kind'][] = [
  'return',
  'rejoin',
  'preferredElection',
  'leaderMove',
  'reassignment',
  'deletion',
];

/** A possible loss of records comes first. Next is an outage that still blocks writes, so that no past outage is blamed for those. */
export function mainEpisode(
  cluster: Cluster,
  history: ClusterHistory,
  rows: readonly BrokerRow[],
): Episode | undefined {
  const episodes = history.episodes.filter(isTrouble);
  const unexplained = unexplainedIn(cluster, history);
  // Where one broker has two episodes at once, the removals that are counted for one may be the other's.
  const removals = episodes.flatMap(({ counts, time, brokers }) =>
    counts.lostReplica > 0 && time !== null
      ? { began: exactly(time), isr: null, replicas: brokers }
      : [],
  );
  const known = [...unexplained, ...removals];
  const hasHarm = known.length + history.harms.underReplicated.count > 0;
  const qualifies = (episode: Episode): boolean =>
    hasEffects(episode) ||
    episode.hang?.isProven === true ||
    known.some((harm) => mayExplain(episode, harm));
  const ranked = episodes
    .filter((episode) => !hasHarm || qualifies(episode))
    .sort((one, other) => weightOf(other) - weightOf(one));
  return (
    ranked.find(mayHaveLostCommitted) ??
    ranked.find((episode) => goesOn(episode, rows)) ??
    ranked.find((episode) => mayBlockWrites(episode, unexplained)) ??
    ranked[0]
  );
}

/** A partition whose blocked writes the episode is not known to explain. All that is blocked at one time is taken for one incident. */
export function blockedByOtherThan(
  episode: Episode,
  cluster: Cluster,
  history: ClusterHistory,
): string | null {
  const unexplained = unexplainedIn(cluster, history);
  const blocksSome = mayHaveLostCommitted(episode) || mayBlockWrites(episode, unexplained);
  const other = unexplained.find(
    ({ blocksWrites, began }) => blocksWrites && !(blocksSome && coincides(episode, began)),
  );
  const later = history.harms.otherErrors.find(({ time }) => !coincides(episode, boundsOf(time)));
  return other?.partition ?? later?.partition ?? null;
}

/** Whether some partition lacked a replica, for no known reason, before this outage began. */
export function followsOtherHarm(episode: Episode, { unexplained }: ClusterHistory): boolean {
  return (
    episode.outage !== null &&
    unexplained.some(
      ({ isr, began }) =>
        isr !== null && began !== null && !coincides(episode, { ...began, earliest: -Infinity }),
    )
  );
}

/** Adds the first write error that no partition's history accounts for. */
function unexplainedIn(
  cluster: Cluster,
  { unexplained, harms }: ClusterHistory,
): readonly UnexplainedHarm[] {
  const [error] = harms.otherErrors;
  if (error === undefined) return unexplained;
  const { partition } = error;
  const replicas = cluster.partitionNamed(partition)?.replicas ?? null;
  const began = boundsOf(error.time);
  return [...unexplained, { partition, blocksWrites: true, began, isr: null, replicas }];
}

function mayBlockWrites(episode: Episode, unexplained: readonly UnexplainedHarm[]): boolean {
  const { offline, deletedOffline, mayBeOffline, belowMinIsr } = episode.counts;
  return (
    offline + deletedOffline + mayBeOffline + belowMinIsr > 0 ||
    unexplained.some((harm) => harm.blocksWrites && mayExplain(episode, harm))
  );
}

function isTrouble({ kind, counts }: Episode): boolean {
  return !HARMLESS.includes(kind) && (kind !== 'lag' || counts.lostReplica > 0);
}

function hasEffects({ counts }: Episode): boolean {
  return Object.values(counts).some((count) => count > 0);
}

function mayExplain(
  episode: Episode,
  { began, isr, replicas }: Pick<UnexplainedHarm, 'began' | 'isr' | 'replicas'>,
): boolean {
  const { kind, brokers, outage } = episode;
  if (!coincides(episode, began) || kind === 'truncation') return false;
  const mayBeMissing = (id: number): boolean =>
    !isr?.includes(id) && (replicas?.includes(id) ?? true);
  if (outage?.mayBeLink !== true) return brokers.some(mayBeMissing);
  // One follower's failed fetches do not say which end is at fault, so a broker of the partition must be at one of them.
  const isInSync = (id: number): boolean => isr?.includes(id) === true;
  return brokers.some((leader) =>
    isInSync(leader)
      ? outage.observers.some(mayBeMissing)
      : (replicas?.includes(leader) ?? outage.observers.some(isInSync)),
  );
}

function coincides({ time, until, outage }: Episode, began: Bounds | null): boolean {
  if (began === null || time === null) return true;
  const unnoticedMs = outage?.hasExactBeginning === true ? CLOCK_SKEW_MS : UNNOTICED_MS;
  return time - unnoticedMs <= began.latest && began.earliest <= (until ?? time) + RECOVERY_MS;
}

export function mayHaveLostCommitted({ kind, counts }: Episode): boolean {
  return (
    kind === 'uncleanElection' || kind === 'electionOutsideIsr' || counts.truncatedCommitted > 0
  );
}

/** Whether it has stopped writes to some partition, and one of its brokers is not back. */
function goesOn(episode: Episode, rows: readonly BrokerRow[]): boolean {
  const { kind, counts, brokers } = episode;
  const missing = kind === 'brokenLink' ? (episode.outage?.observers ?? []) : brokers;
  const own = rows.filter(({ broker }) => missing.includes(broker));
  if (kind === 'lag' || kind === 'brokenLink')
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
