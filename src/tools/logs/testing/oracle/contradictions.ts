/** Compares the history that a story words with the truth. */
import type { ClusterHistory, Episode } from '../../cluster/history/episode';
import { provenAt } from '../../cluster/history/series';
import { isFault } from '../../cluster/story/episodes';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import {
  CONDITIONS,
  longestPeriods,
  countDuring,
  removalsOf,
  type TrueFault,
  type Truth,
} from './truth';

type Kind = TrueFault['kind'];

const ANY: readonly Kind[] = ['crash', 'pause', 'shutdown', 'isolation', 'link', 'disk'];
const AWAY = ANY.filter((kind) => kind !== 'link');

/** The faults of which each event of a broker is true. */
const ALLOWED: Partial<Record<Episode['kind'], readonly Kind[]>> = {
  shutdown: ['shutdown', 'disk'],
  logDirFailed: ['disk'],
  uncleanStart: ['crash', 'disk'],
  overdueRequest: ['pause'],
  noZooKeeper: ['pause', 'isolation'],
  fenced: AWAY,
  sessionLost: AWAY,
  absent: AWAY,
  start: AWAY,
  return: AWAY,
  outage: ANY,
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
  atMost('unclean elections', harms.unclean, truth.uncleanElections);

  for (const episode of episodes) {
    const { kind, brokers, counts, time, until, isLatest } = episode;
    const name = `${kind} of ${brokers.join()}`;
    if (kind === 'reassignment' || kind === 'deletion') found.push(`${name} did not happen`);
    const isThen = (at: number): boolean =>
      (isLatest || at >= (time ?? 0) - toleranceMs) && at <= (until ?? Infinity) + toleranceMs;
    atMost(
      `${name} lost replicas`,
      counts.lostReplica,
      removalsOf(truth, brokers).filter((times) => times.some(isThen)).length,
    );
    for (const broker of kind in ALLOWED ? brokers : [])
      if (!truth.faults.some((fault) => shows(episode, broker, fault)))
        found.push(`${name}: broker ${broker} had no such fault`);
  }
  return found;
}

/** “Cannot fetch from” is true of a fault at either end. */
function shows({ kind, time, observers }: Episode, broker: number, fault: TrueFault): boolean {
  const concerned =
    kind !== 'outage' ? [broker] : observers.length > 0 ? [broker, ...observers] : [fault.broker];
  return (
    time !== null &&
    time >= fault.from - AFTERMATH_MS &&
    time <= fault.to + AFTERMATH_MS &&
    ALLOWED[kind]?.includes(fault.kind) === true &&
    concerned.some((id) => id === fault.broker || id === fault.peer)
  );
}

/** The faults of which some episode tells. */
export function faultsNamedIn({ episodes }: ClusterHistory, { faults }: Truth): TrueFault[] {
  return faults.filter((fault) =>
    episodes
      .filter(isFault)
      .some((episode) =>
        episode.brokers.some(
          (id) =>
            (id === fault.broker || id === fault.peer) &&
            shows(episode.kind === 'lag' ? { ...episode, kind: 'outage' } : episode, id, fault),
        ),
      ),
  );
}
