/** Words an episode as its lines do. */
import { capitalized, ended } from '#base/i18n/words';
import { LESSONS, type Lesson } from '../../explain/lessons';
import { sameBrokers } from '../../explain/partition';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import type { Effect } from '../history/effects';
import { blocksWrites, mayLoseRecords, type Episode } from '../history/episode';
import { someBrokers } from './factors';
import type { Draft } from './item';
import t from '#texts/cluster-episodes';
import { STEPS } from './steps';

const LESSON_OF: Readonly<Record<Episode['kind'], Lesson>> = {
  fenced: LESSONS.brokerCrash,
  sessionLost: LESSONS.brokerCrash,
  absent: LESSONS.brokerCrash,
  shutdown: LESSONS.clusterRestart,
  logDirFailed: LESSONS.diskFailure,
  outage: LESSONS.shrink,
  overdueRequest: LESSONS.leaderStalls,
  noZooKeeper: LESSONS.fencing,
  uncleanStart: LESSONS.rejoin,
  start: LESSONS.rejoin,
  return: LESSONS.rejoin,
  lag: LESSONS.shrink,
  departure: LESSONS.shrink,
  rejoin: LESSONS.rejoin,
  offline: LESSONS.noLeader,
  belowMinIsr: LESSONS.minIsr,
  rejectedWrite: LESSONS.minIsr,
  preferredElection: LESSONS.preferredElection,
  leaderMove: LESSONS.failover,
  uncleanElection: LESSONS.uncleanElection,
  electionOutsideIsr: LESSONS.uncleanElection,
  reassignment: LESSONS.reassignment,
  truncation: LESSONS.truncation,
  deletion: LESSONS.noLeader,
};

const NO_FAULTS: readonly Episode['kind'][] = [
  'start',
  'return',
  'rejoin',
  'preferredElection',
  'leaderMove',
  'reassignment',
  'deletion',
];

/** In the order in which a sentence names them. */
const WORDED = [
  'lostReplica',
  'newLeader',
  'belowMinIsr',
  'offline',
  'regainedLeader',
  'rejoined',
  'truncated',
  'deletedOffline',
  'deletedUnderReplicated',
] as const satisfies readonly Effect[];

export function isFault({ kind }: Episode): boolean {
  return !NO_FAULTS.includes(kind);
}

export function describeEpisode(episode: Episode, previous: Episode | undefined): Draft {
  const { kind, time, until, isLatest, isSeenLater, typical, lines, counts, repeats } = episode;
  const isRest =
    kind === 'departure' &&
    !isSeenLater &&
    previous !== undefined &&
    previous.counts.lostReplica > 0 &&
    sameBrokers(previous.brokers, episode.brokers) &&
    (time ?? NaN) - (previous.until ?? NaN) <= CLOCK_SKEW_MS;
  const isStart = kind === 'start' || kind === 'return';
  return {
    kind,
    tone:
      blocksWrites(episode) || mayLoseRecords(episode)
        ? 'bad'
        : isFault(episode)
          ? 'warning'
          : 'neutral',
    time,
    until,
    isLatest,
    isSeenLater,
    title: titleOf(episode),
    details: [
      effectsOf(episode),
      isRest && t().notCountedAbove,
      isStart && lines.some(({ form }) => form === 'brokerSymptom') && t().noShutdownFile,
      kind === 'truncation' &&
        (counts.truncatedCommitted > 0 ? t().belowHighWatermark : t().mayBeAcknowledged),
      kind !== 'truncation' && mayLoseRecords(episode) && t().mayLackRecords,
      repeats && t().repeats,
    ].filter((sentence) => sentence !== false),
    example: typical,
    lines,
    steps: checksOf(episode),
    lesson: LESSON_OF[kind],
  };
}

function titleOf({ kind, brokers, observers, counts }: Episode): string {
  const named = (some: Episode['brokers']) =>
    some.length === 0 ? t().someBroker : someBrokers(some);
  if (kind === 'offline' || kind === 'belowMinIsr') return t()[kind](counts[kind], true);
  if (kind === 'reassignment' || kind === 'deletion') return t()[kind];
  if (kind === 'rejectedWrite') return t()[kind](counts.belowMinIsr, true);
  if (kind === 'lag')
    return capitalized(t().lag(named(observers), observers.length, named(brokers)));
  if (kind === 'outage') return capitalized(t().cannotFetch(named(observers), named(brokers)));
  return capitalized(t()[kind](named(brokers), brokers.length || 1));
}

function effectsOf({ kind, counts }: Episode): string | false {
  if (kind === 'reassignment') return t().reassigned(Math.max(counts.lostReplica, counts.rejoined));
  if (kind === 'rejectedWrite') return false;
  const clauses = WORDED.filter((effect) => counts[effect] > 0 && effect !== kind).map(
    (effect, index) => t()[effect](counts[effect], index === 0),
  );
  const last = clauses.pop();
  if (last === undefined) return false;
  return ended(clauses.length === 0 ? last : t().andClause(clauses.join(t().clauseComma), last));
}

/** Commands that show whether it still matters. */
function checksOf(episode: Episode): Draft['steps'] {
  const { kind, brokers, typical } = episode;
  if (mayLoseRecords(episode)) return [STEPS.consumerGroups(), STEPS.truncatedLines()];
  if (kind === 'logDirFailed') return [STEPS.logDirectories(brokers)];
  if (kind === 'reassignment') return [STEPS.reassignments()];
  if (typical !== null && (kind === 'preferredElection' || kind === 'leaderMove'))
    return [STEPS.describeTopic(typical.topic)];
  return [...(isFault(episode) ? [STEPS.liveBrokers()] : []), STEPS.underReplicated()];
}
