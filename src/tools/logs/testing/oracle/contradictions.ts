/** Compares the history that a story words with the truth. */
import type { ClusterHistory, Episode } from '../../cluster/history/episode';
import { provenAt } from '../../cluster/history/series';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import type { OutageCause } from '../../history/outages';
import {
  CONDITIONS,
  longestPeriods,
  countDuring,
  hasSecondFault,
  removalsOf,
  takenOfflineBy,
  type TrueFault,
  type Truth,
} from './truth';

type Kind = TrueFault['kind'];

const ANY: readonly Kind[] = ['crash', 'pause', 'shutdown', 'isolation', 'link', 'disk'];

/** What each cause allows. A broker that was stopped or has crashed can be found fenced. */
const ALLOWED: Readonly<Record<OutageCause, readonly Kind[]>> = {
  shutdown: ['shutdown'],
  failedDirectory: ['disk'],
  crash: ['crash'],
  likelyCrash: ['crash'],
  pause: ['pause'],
  network: ['isolation'],
  pauseOrNetwork: ['pause', 'isolation'],
  unknown: ANY,
};

/** How long after a fault has ended its followers can still be out, or log it. */
const AFTERMATH_MS = 45_000;

/** Everything that the history states and the truth contradicts. Times may be off by `toleranceMs`. */
export function contradictions(
  { harms, episodes, series }: ClusterHistory,
  truth: Truth,
  toleranceMs: number,
): string[] {
  const found: string[] = [];
  const atMost = (what: string, stated: number, real: number): void => {
    if (stated > real) found.push(`${what}: ${stated}, but really ${real}`);
  };
  for (const name of ['offline', 'belowMinIsr', 'underReplicated'] as const)
    atMost(name, harms[name].count, longestPeriods(truth, CONDITIONS[name]).length);
  for (const name of ['offline', 'belowMinIsr'] as const) {
    const periods = longestPeriods(
      truth,
      name === 'offline' ? CONDITIONS.offline : CONDITIONS.blocked,
    );
    atMost(`${name} for`, harms[name].longest.earliest, Math.max(0, ...periods) + toleranceMs);
  }
  for (const point of series)
    for (const name of ['offline', 'underReplicated'] as const) {
      const soFar = { earliest: -Infinity, latest: point.time + toleranceMs };
      atMost(`${name} by ${point.time}`, point[name], countDuring(truth, CONDITIONS[name], soFar));
    }
  for (const [at, point] of series.entries())
    for (const time of [point.time, series[at + 1]?.time ?? point.time])
      for (const name of ['offline', 'underReplicated'] as const) {
        // The chart closes a gap that two clocks can account for.
        const around = { earliest: time - CLOCK_SKEW_MS - toleranceMs, latest: time + toleranceMs };
        atMost(
          `${name} at ${time}`,
          provenAt(point)[name],
          countDuring(truth, CONDITIONS[name], around),
        );
      }
  atMost('truncated partitions', harms.truncated.count, truth.truncated?.count ?? Infinity);
  atMost('truncated offsets', harms.truncated.offsets, truth.truncated?.offsets ?? Infinity);
  const unclean = episodes.filter(({ kind }) => kind === 'uncleanElection');
  atMost(
    'unclean elections',
    unclean.reduce((sum, { counts }) => sum + counts.newLeader, 0),
    truth.uncleanElections,
  );

  for (const episode of episodes) {
    const { kind, brokers, counts, outage, hang } = episode;
    const name = `${kind} ${outage?.cause ?? ''} of ${brokers.join()}`;
    if (kind === 'reassignment' || kind === 'deletion') found.push(`${name} did not happen`);
    if (counts.lostReplica > 0) {
      const removed =
        kind === 'brokenLink' && outage?.observers.length ? outage.observers : brokers;
      const removals = removalsOf(
        truth,
        kind === 'brokenLink' && removed === brokers
          ? truth.faults.flatMap((each) => [each.broker, each.peer ?? []].flat())
          : removed,
      );
      atMost(`${name} lost replicas`, counts.lostReplica, removals.length);
      // An inference cannot know that an earlier fault, of which no line is left, has removed the broker already.
      if (!episode.isInferred || !removed.some((broker) => hasSecondFault(truth, broker)))
        atMost(`${name} took offline`, counts.offline, takenOfflineBy(truth, removed));
    }
    if (outage === null || kind === 'return') continue;
    for (const broker of brokers) {
      const faults = truth.faults.filter((fault) => explains(fault, episode, broker));
      if (faults.length === 0) found.push(`${name}: broker ${broker} had no such fault`);
      else {
        const longest =
          Math.max(...faults.map(({ to }) => to)) - Math.min(...faults.map(({ from }) => from));
        atMost(`${name} lasted`, outage.length.earliest, longest + toleranceMs);
        if (hang?.isProven === true)
          atMost(
            `${name} hung`,
            hang.ms,
            Math.min(longest, longestWait(truth, faults)) + toleranceMs,
          );
      }
    }
  }
  return found;
}

/** From the first of the faults until the last removal of a broker that they concern. */
function longestWait(truth: Truth, faults: readonly TrueFault[]): number {
  const ends = faults.flatMap(({ broker, peer }) => [broker, peer ?? []].flat());
  const last = Math.max(...faults.map(({ to }) => to));
  const removals = removalsOf(truth, ends)
    .flat()
    .filter((time) => time <= last);
  return removals.length === 0
    ? Infinity
    : Math.max(...removals) - Math.min(...faults.map(({ from }) => from));
}

/** “Cannot fetch from” is true of a fault at either end. */
function explains(fault: TrueFault, { kind, time, outage }: Episode, broker: number): boolean {
  const ends = [fault.broker, fault.peer];
  const isAtThatTime =
    kind === 'rollingRestart' ||
    (time !== null && time >= fault.from - AFTERMATH_MS && time <= fault.to + AFTERMATH_MS);
  if (!isAtThatTime || outage === null) return false;
  const isOfFollower =
    outage.observers.length === 0 || outage.observers.some((id) => ends.includes(id));
  if (kind === 'brokenLink')
    return fault.kind === 'link'
      ? ends.includes(broker) && isOfFollower
      : fault.broker !== broker && isOfFollower;
  if (kind === 'outage' && outage.cause === 'unknown' && !outage.hasRestarted)
    return ends.includes(broker) || isOfFollower;
  return (
    fault.broker === broker && fault.kind !== 'link' && ALLOWED[outage.cause].includes(fault.kind)
  );
}

/** The faults that some episode tells as what they were, or as one of the things that they may have been. */
export function faultsNamedIn({ episodes }: ClusterHistory, { faults }: Truth): TrueFault[] {
  return faults.filter((fault) =>
    episodes.some((episode) => {
      const { kind, brokers, counts } = episode;
      if (kind === 'lag') return fault.kind === 'link' && counts.lostReplica > 0;
      return (
        kind !== 'return' &&
        brokers.some(
          (id) => (id === fault.broker || id === fault.peer) && explains(fault, episode, id),
        )
      );
    }),
  );
}
