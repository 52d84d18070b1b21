/** Collects the impacts on all partitions by their cause. It keeps only counts, since there can be millions. */
import { NO_LEADER, type SourceLine } from '../../evidence';
import { ascending, type PartitionId } from '../../explain/partition';
import type { Outage } from '../../history/outages';
import { hasKnownUsers } from '../known-topics';
import { EFFECTS, type Effect, type Impact, type OwnCause } from './effects';
import type { Episode, Typical } from './episode';
import { isNews, withFault } from './fault-episode';
import type { Fault, Faults } from './faults';

/** Changes of one kind, without a fault as their cause, are separate episodes after this much quiet. */
const QUIET_MS = 5 * 60_000;
const LINES_KEPT = 2;
/** Stands for the time of a change that has none. */
const UNDATED = -1;

interface Example {
  readonly rank: number;
  readonly typical: Typical;
  readonly lines: readonly SourceLine[];
}

/** The impacts of one cause within one period of `QUIET_MS`. */
class Period {
  /** The partitions with each effect, by the period in which they last had it. */
  readonly counts = new Map<Period | undefined, Partial<Record<Effect, number>>>();
  readonly brokers = new Set<number>();
  readonly shrinks: number[] = [];
  readonly blockedTopics = new Set<string>();
  readonly leftTooEarly = new Set<number>();
  readonly sources = new Set<string>();
  example: Example | null = null;
  removals = 0;
  hungMs = Infinity;
  lagMs = 0;
  from = Infinity;
  to = -Infinity;

  add(id: PartitionId, impact: Impact): void {
    const { effects, broker, change, lines, stateIndex, time } = impact;
    this.from = Math.min(this.from, time ?? UNDATED);
    this.to = Math.max(this.to, time ?? UNDATED);
    this.hungMs = Math.min(this.hungMs, impact.hungMs ?? Infinity);
    this.lagMs = Math.max(this.lagMs, change?.lagMs ?? 0);
    this.sources.add(change?.source ?? 'log');
    if (broker !== NO_LEADER) this.brokers.add(broker);
    if (effects[0] === 'lostReplica') this.removals += 1;
    if (effects.includes('belowMinIsr') || effects.includes('offline')) {
      if (hasKnownUsers(id.topic)) this.blockedTopics.add(id.topic);
      if (change?.before.isUnderReplicated === true) this.leftTooEarly.add(broker);
    }
    const rank = rankOf(impact);
    if (rank <= (this.example?.rank ?? -1)) return;
    const isAfterState = change === null || change.source === 'inferred';
    const later = isAfterState && time !== null ? { laterAt: time } : {};
    const typical = { topic: id.topic, partition: id.partition, stateIndex, ...later };
    this.example = { rank, typical, lines: lines.slice(0, LINES_KEPT) };
  }
}

/**
 * The most telling change that has a line makes the best example, and among those one whose line has kept its text. Going
 * offline is often not logged, and comes before any lesser change even then.
 */
function rankOf({ effects, lines: [line] }: Impact): number {
  const rank = 2 * (1 + EFFECTS.indexOf(effects.at(-1) ?? 'rejoined'));
  if (line === undefined)
    return effects.includes('offline') || effects.includes('mayBeOffline') ? rank : 0;
  return rank + (line.text === '' ? 0 : 1);
}

class Group {
  readonly periods = new Map<number, Period>();
  /** The partition that was added last, and the period in which it last had each effect. */
  position = NaN;
  lastPeriods: Partial<Record<Effect, Period>> = {};
  readonly shrunk = new Map<number, Period>();
}

export class EpisodeBuilder {
  private readonly groups = new Map<Fault | string, Group>();

  /** `position` tells the partitions apart. Each one's impacts come together, and in order. */
  add(id: PartitionId, position: number, impact: Impact): void {
    const { cause, broker, time, effects, change } = impact;
    const key = cause === 'departure' || cause === 'rejoin' ? `${cause} ${broker}` : cause;
    const group = valueOf(this.groups, key, () => new Group());
    const index =
      typeof cause === 'string'
        ? Math.floor((time ?? UNDATED) / QUIET_MS)
        : time === null
          ? UNDATED
          : 0;
    const period = valueOf(group.periods, index, () => new Period());
    if (group.position !== position) {
      [group.position, group.lastPeriods] = [position, {}];
      group.shrunk.clear();
    }
    period.add(id, impact);
    for (const effect of effects) {
      const earlier = group.lastPeriods[effect];
      if (earlier === period) continue;
      const counts = valueOf(period.counts, earlier, () => ({}));
      counts[effect] = (counts[effect] ?? 0) + 1;
      group.lastPeriods[effect] = period;
    }
    if (cause !== 'lag' || effects[0] !== 'lostReplica' || group.shrunk.get(broker) === period)
      return;
    group.shrunk.set(broker, period);
    period.shrinks.push(position, change?.after.leader ?? NO_LEADER, broker);
  }

  /** In order. Changes without a time count only if none has one, because they may be the same changes. */
  finish(faults: Faults, recovered: ReadonlySet<Outage>): Episode[] {
    const isDated = [...this.groups.values()].some(({ periods }) =>
      [...periods.keys()].some((index) => index >= 0),
    );
    const periodsOf = (key: Fault | string | undefined): Period[] =>
      [...(this.groups.get(key ?? '')?.periods.values() ?? [])]
        .filter(({ from }) => !isDated || from !== UNDATED)
        .sort((one, other) => one.from - other.from);
    const own = [...this.groups.keys()].flatMap((key) =>
      typeof key === 'string'
        ? splitByQuiet(periodsOf(key)).map((run) => episodeOf(key.split(' ')[0] as OwnCause, run))
        : [],
    );
    const isLink = (outage: Outage): boolean => periodsOf(faults.links.get(outage)).length > 0;
    const ofFaults = faults.all.flatMap((fault) => {
      const periods = periodsOf(fault);
      const isShown = periods.length > 0 || (isNews(fault) && !fault.outages.some(isLink));
      return isShown ? withFault(episodeOf(fault.kind, periods), fault, recovered) : [];
    });
    return [...ofFaults, ...own].sort(
      (one, other) =>
        (one.time ?? 0) - (other.time ?? 0) ||
        (one.typical?.stateIndex ?? 0) - (other.typical?.stateIndex ?? 0),
    );
  }
}

function valueOf<Key, Value>(map: Map<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = create()));
  return value;
}

function splitByQuiet(periods: readonly Period[]): Period[][] {
  const runs: Period[][] = [];
  for (const period of periods) {
    const run = runs.at(-1);
    if (period.from - (run?.at(-1)?.to ?? -Infinity) <= QUIET_MS) run?.push(period);
    else runs.push([period]);
  }
  return runs;
}

function episodeOf(kind: Episode['kind'], periods: readonly Period[]): Episode {
  const example = periods.reduce<Example | null>(
    (best, { example: next }) => ((next?.rank ?? -1) > (best?.rank ?? -1) ? next : best),
    null,
  );
  const timeOf = (time: number | undefined) => (time === UNDATED ? null : (time ?? null));
  const sources = new Set(periods.flatMap((period) => [...period.sources]));
  const own = new Set<Period | undefined>(periods);
  const firstTimes = periods.flatMap(({ counts }) =>
    [...counts].flatMap(([earlier, each]) => (own.has(earlier) ? [] : each)),
  );
  const countOf = (effect: Effect): number =>
    firstTimes.reduce((sum, counts) => sum + (counts[effect] ?? 0), 0);
  const hungMs = periods.reduce((least, period) => Math.min(least, period.hungMs), Infinity);
  const lagMs = periods.reduce((most, period) => Math.max(most, period.lagMs), 0);
  const removals = periods.reduce((sum, period) => sum + period.removals, 0);
  return {
    kind,
    brokers: ascending(periods.flatMap(({ brokers }) => [...brokers])),
    time: timeOf(periods[0]?.from),
    until: timeOf(periods.at(-1)?.to),
    isFromOutputs: sources.size === 1 && sources.has('output'),
    isInferred: sources.has('inferred'),
    counts: Object.fromEntries(EFFECTS.map((effect) => [effect, countOf(effect)])) as Record<
      Effect,
      number
    >,
    removals,
    shrinks: distinctShrinks(periods),
    hang:
      hungMs < Infinity
        ? { ms: hungMs, isProven: true }
        : kind === 'lag' && removals > 0
          ? { ms: lagMs, isProven: false }
          : null,
    blockedTopics: [...new Set(periods.flatMap(({ blockedTopics }) => [...blockedTopics]))],
    leftTooEarly: ascending(periods.flatMap(({ leftTooEarly }) => [...leftTooEarly])),
    typical: example?.typical ?? null,
    lines: example?.lines ?? [],
    outage: null,
  };
}

function distinctShrinks(periods: readonly Period[]): number[] {
  const [only, second] = periods;
  if (second === undefined) return only?.shrinks ?? [];
  const positionsOf = new Map<number, Set<number>>();
  const distinct: number[] = [];
  for (const { shrinks } of periods)
    for (let at = 0; at < shrinks.length; at += 3) {
      const position = shrinks[at] ?? 0;
      const follower = shrinks[at + 2] ?? 0;
      const seen = valueOf(positionsOf, follower, () => new Set());
      if (seen.size < seen.add(position).size)
        distinct.push(position, shrinks[at + 1] ?? 0, follower);
    }
  return distinct;
}
