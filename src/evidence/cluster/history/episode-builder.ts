/** Collects the changes of all partitions by their cause. It keeps a few numbers for each, since there can be millions. */
import { NO_LEADER, type SourceLine } from '../../evidence';
import type { PartitionId } from '../../explain/partition';
import { hasKnownUsers } from '../known-topics';
import { EFFECTS, type Change, type Effect, type OwnCause } from './changes';
import type { Episode, Typical } from './episode';
import { NumberList } from './number-list';
import type { Cause, Outage } from './outages';

/** Changes of one kind, without a broker's event as their cause, are separate episodes after this much quiet. */
const QUIET_MS = 5 * 60_000;
const LINES_KEPT = { ofBrokers: 4, ofPartition: 2 };
/** Stands for the time of a change that has none. */
const UNDATED = -1;
/** A change is stored as these numbers. */
const [PARTITION, EFFECT_BITS, BROKER, LEADER, COLUMNS] = [0, 1, 2, 3, 4];
const EFFECT_COUNT = Object.keys(EFFECTS).length;

interface Example {
  readonly typical: Typical;
  readonly effects: number;
  readonly lines: readonly SourceLine[];
}

/** The changes of one cause within one period of `QUIET_MS`. */
class Period {
  readonly changes = new NumberList(Int32Array);
  readonly blockedTopics = new Set<string>();
  readonly leftTooEarly = new Set<number>();
  /** How many changes are only a difference that an output shows. */
  fromOutputs = 0;
  example: Example | null = null;
  from = Infinity;
  to = -Infinity;

  add(id: PartitionId, position: number, change: Change): void {
    const { effects, broker, leader, state, stateIndex } = change;
    const time = change.time ?? UNDATED;
    for (const value of [position, effects, broker, leader ?? NO_LEADER]) this.changes.push(value);
    this.from = Math.min(this.from, time);
    this.to = Math.max(this.to, time);
    if (effects >= EFFECTS.belowMinIsr && hasKnownUsers(id.topic)) this.blockedTopics.add(id.topic);
    if (effects >= EFFECTS.belowMinIsr && change.wasShort) this.leftTooEarly.add(broker);
    if (change.isFromOutput) this.fromOutputs += 1;
    if (rankOf({ effects, lines: state.lines }) <= rankOf(this.example)) return;
    const isAfterState = state.lines.length === 0 || change.cause === 'deletion';
    const later = isAfterState && change.time !== null ? { laterAt: change.time } : {};
    const typical = { topic: id.topic, partition: id.partition, stateIndex, ...later };
    this.example = { typical, effects, lines: state.lines.slice(0, LINES_KEPT.ofPartition) };
  }
}

/**
 * The most telling change that has a line makes the best example, and among those one whose line has kept its text. Going
 * offline is often not logged, and comes before any lesser change even then.
 */
function rankOf(example: Omit<Example, 'typical'> | null): number {
  if (example === null) return -1;
  const [line] = example.lines;
  if (line === undefined) return example.effects >= EFFECTS.offline ? 2 * EFFECTS.offline : 0;
  return 2 * example.effects + (line.text === '' ? 0 : 1);
}

export class EpisodeBuilder {
  private readonly groups = new Map<Cause | string, Map<number, Period>>();

  /** `position` tells the partitions apart. */
  add(id: PartitionId, position: number, change: Change): void {
    const { cause, broker, time } = change;
    const key = cause === 'departure' || cause === 'rejoin' ? `${cause} ${broker}` : cause;
    const periods = this.groups.get(key) ?? new Map<number, Period>();
    const index = Math.floor((time ?? UNDATED) / QUIET_MS);
    const period = periods.get(index) ?? new Period();
    this.groups.set(key, periods.set(index, period));
    period.add(id, position, change);
  }

  /** In order. Changes without a time count only if none has one, because they may be the same changes. */
  finish(causes: readonly Cause[]): Episode[] {
    const isDated = [...this.groups.values()].some((periods) =>
      [...periods.keys()].some((index) => index >= 0),
    );
    const periodsOf = (key: Cause | string): Period[] =>
      [...(this.groups.get(key)?.values() ?? [])]
        .filter(({ from }) => !isDated || from !== UNDATED)
        .sort((one, other) => one.from - other.from);
    const own = [...this.groups.keys()].flatMap((key) =>
      typeof key === 'string'
        ? splitByQuiet(periodsOf(key)).map((run) => episodeOf(key.split(' ')[0] as OwnCause, run))
        : [],
    );
    const ofBrokers = causes.flatMap((cause) => {
      const periods = periodsOf(cause);
      return periods.length > 0 || isNews(cause) ? episodeOfBrokers(cause, periods) : [];
    });
    return [...ofBrokers, ...own].sort(
      (one, other) =>
        (one.time ?? 0) - (other.time ?? 0) ||
        (one.typical?.stateIndex ?? 0) - (other.typical?.stateIndex ?? 0),
    );
  }
}

/** A first start is no news unless it changes a partition. */
function isNews({ kind, outages }: Cause): boolean {
  if (kind !== 'return') return outages.length > 0;
  return outages.some(
    ({ departure, start, unfencing }) =>
      start?.kind === 'restarted' || (departure !== null && (start ?? unfencing) !== null),
  );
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
  const brokers = new Set<number>();
  const shrinks: number[] = [];
  const followersOf = new Map<number, Set<number>>();
  let removals = 0;
  for (const period of periods) {
    const changes = period.changes.values;
    for (let at = 0; at < changes.length; at += COLUMNS) {
      const [partition, effects, broker] = [
        changes[at + PARTITION] ?? 0,
        changes[at + EFFECT_BITS] ?? 0,
        changes[at + BROKER] ?? 0,
      ];
      if (broker !== NO_LEADER) brokers.add(broker);
      if ((effects & EFFECTS.lostReplica) === 0) continue;
      removals += 1;
      if (kind !== 'lag') continue;
      const left = followersOf.get(broker) ?? new Set();
      if (!left.has(partition)) shrinks.push(partition, changes[at + LEADER] ?? NO_LEADER, broker);
      followersOf.set(broker, left.add(partition));
    }
  }
  const example = periods.reduce<Example | null>(
    (best, { example: next }) => (rankOf(next) > rankOf(best) ? next : best),
    null,
  );
  const timeOf = (time: number | undefined) => (time === UNDATED ? null : (time ?? null));
  return {
    kind,
    brokers: [...brokers].sort((one, other) => one - other),
    time: timeOf(periods[0]?.from),
    endTime: periods.some(({ fromOutputs }) => fromOutputs > 0) ? null : timeOf(periods.at(-1)?.to),
    isFromOutputs:
      periods.length > 0 &&
      periods.every(({ fromOutputs, changes }) => fromOutputs * COLUMNS === changes.values.length),
    counts: countsIn(periods),
    removals,
    shrinks,
    blockedTopics: [...new Set(periods.flatMap(({ blockedTopics }) => [...blockedTopics]))],
    leftTooEarly: [...new Set(periods.flatMap(({ leftTooEarly }) => [...leftTooEarly]))].sort(
      (one, other) => one - other,
    ),
    typical: example?.typical ?? null,
    lines: example?.lines ?? [],
    outage: null,
  };
}

/** How many partitions had each effect. Sorting takes a fraction of the memory of a map. */
function countsIn(periods: readonly Period[]): Record<Effect, number> {
  const keys = new NumberList(Int32Array);
  for (const period of periods) {
    const changes = period.changes.values;
    for (let at = 0; at < changes.length; at += COLUMNS)
      keys.push(
        ((changes[at + PARTITION] ?? 0) << EFFECT_COUNT) | (changes[at + EFFECT_BITS] ?? 0),
      );
  }
  const sorted = keys.values.sort();
  const countOf = (bit: number): number => {
    let [count, last] = [0, NaN];
    for (const key of sorted) {
      if ((key & bit) === 0 || key >> EFFECT_COUNT === last) continue;
      count += 1;
      last = key >> EFFECT_COUNT;
    }
    return count;
  };
  return Object.fromEntries(
    Object.entries(EFFECTS).map(([effect, bit]) => [effect, countOf(bit)]),
  ) as Record<Effect, number>;
}

function episodeOfBrokers({ kind, outages }: Cause, periods: readonly Period[]): Episode {
  const episode = episodeOf(kind, periods);
  // Brokers need not return in the order in which they left.
  const events = outages
    .flatMap(({ leaving, start, unfencing }) =>
      kind === 'return' ? [start ?? [], unfencing ?? []].flat() : leaving.slice(0, 1),
    )
    .sort((one, other) => (one.time ?? 0) - (other.time ?? 0));
  const lengths = outages.flatMap((outage) => lengthOf(outage) ?? []);
  const [first] = outages;
  const time = events[0]?.time ?? episode.time;
  return {
    ...episode,
    brokers: [...new Set(outages.map(({ broker }) => broker))].sort((one, other) => one - other),
    time,
    isFromOutputs: episode.isFromOutputs && events.length === 0,
    lines: [
      ...events.slice(0, LINES_KEPT.ofBrokers).flatMap(({ lines }) => lines.slice(0, 1)),
      ...episode.lines,
    ],
    outage:
      first === undefined || first.departure === null
        ? null
        : {
            wasPlanned: ['shutdown', 'rollingRestart'].includes(first.departure.kind),
            hasShutDown: outages.some(({ leaving }) =>
              leaving.some(
                (event) => event.kind === 'controlledShutdown' || event.kind === 'stopped',
              ),
            ),
            hasRestarted: outages.every(({ start }) => start !== null),
            ms:
              lengths.length < outages.length
                ? null
                : { shortest: Math.min(...lengths), longest: Math.max(...lengths) },
          },
  };
}

function lengthOf({ leaving, start, unfencing, servedAt }: Outage): number | null {
  const from = leaving[0]?.time ?? null;
  const to = unfencing?.time ?? servedAt ?? start?.time ?? null;
  return from === null || to === null || to <= from ? null : to - from;
}
