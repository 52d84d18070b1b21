/**
 * Chooses the most likely cause. Where there is harm, an episode qualifies only if it did harm itself, or if it kept a
 * broker from a harmed partition's ISR at the time when that harm began.
 */
import { exactly } from '../../history/bounds';
import { RECOVERY_MS, UNNOTICED_MS } from '../../history/outage-lines';
import { isServing, type BrokerRow } from '../brokers';
import type { Cluster } from '../cluster';
import { isUnended, weightOf, type ClusterHistory, type Episode } from '../history/episode';
import type { UnexplainedHarm } from '../history/unexplained';

/** These end trouble, or are no trouble. */
const HARMLESS: readonly Episode['kind'][] = [
  'return',
  'rejoin',
  'preferredElection',
  'leaderMove',
  'reassignment',
  'deletion',
];

/**
 * An outage that is over must not seem to cause the harm of one that goes on, so only a possible loss of records comes before
 * that. The stop of a drained broker comes last.
 */
export function mainEpisode(
  cluster: Cluster,
  { episodes, harms, unexplained }: ClusterHistory,
  rows: readonly BrokerRow[],
): Episode | undefined {
  // Where one broker has two episodes at once, the removals that are counted for one may be the other's.
  const removals = episodes.flatMap(({ counts, time, brokers }) =>
    counts.lostReplica > 0 && time !== null
      ? { began: exactly(time), isr: null, replicas: brokers }
      : [],
  );
  const known = [...unexplained, ...removals];
  const hasHarm = known.length + harms.underReplicated.count > 0;
  const qualifies = (episode: Episode): boolean =>
    hasEffects(episode) ||
    episode.hang?.isProven === true ||
    known.some((harm) => mayExplain(episode, harm));
  const ranked = episodes
    .filter((episode) => isTrouble(episode) && (!hasHarm || qualifies(episode)))
    .sort((one, other) => weightOf(other) - weightOf(one));
  return (
    ranked.find(mayHaveLostCommitted) ??
    ranked.find((episode) => goesOn(episode, rows)) ??
    ranked.find((episode) => mayBlockWrites(episode, unexplained)) ??
    ranked.find((episode) => !isOfDrainedBrokers(episode, episodes, rows, cluster)) ??
    ranked[0]
  );
}

/** A partition whose writes were blocked, if the episode explains only lesser harm. */
export function blockedByOtherThan(
  episode: Episode,
  { unexplained }: ClusterHistory,
): string | undefined {
  if (mayHaveLostCommitted(episode) || mayBlockWrites(episode, unexplained)) return undefined;
  return unexplained.find(({ blocksWrites }) => blocksWrites)?.partition;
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
  const { kind, time, until, brokers, outage } = episode;
  const isThen =
    began === null ||
    time === null ||
    (time - UNNOTICED_MS <= began.latest && began.earliest <= (until ?? time) + RECOVERY_MS);
  if (!isThen || kind === 'truncation') return false;
  const mayBeMissing = (id: number): boolean =>
    !isr?.includes(id) && (replicas?.includes(id) ?? true);
  if (outage?.mayBeLink !== true) return brokers.some(mayBeMissing);
  // One follower's failed fetches do not say which end is at fault, nor that either broker has a replica.
  const ends = [...brokers, ...outage.observers];
  return ends.some(mayBeMissing) && ends.some((id) => (replicas ?? isr)?.includes(id));
}

export function mayHaveLostCommitted({ kind, counts }: Episode): boolean {
  return (
    kind === 'uncleanElection' || kind === 'electionOutsideIsr' || counts.truncatedCommitted > 0
  );
}

/** Whether it changed nothing, and a reassignment or a sound output explains why its brokers have no replica. */
function isOfDrainedBrokers(
  episode: Episode,
  all: readonly Episode[],
  rows: readonly BrokerRow[],
  { isInDoubt }: Cluster,
): boolean {
  const isDrained = (id: number): boolean =>
    (!isInDoubt ||
      all.some((other) => other.kind === 'reassignment' && other.brokers.includes(id))) &&
    rows.every(({ broker, replicas }) => broker !== id || replicas === 0);
  return !hasEffects(episode) && episode.brokers.every(isDrained);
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
