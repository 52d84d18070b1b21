/** Sorts the lines of all brokers and partitions into episodes. There can be millions, so most leave only a number. */
import { bisector, sum } from 'd3';
import { groupBy } from '#sim/core/group-by';
import { NO_LEADER, type SourceLine } from '../../evidence';
import { ascending, isSnapshotLine, type PartitionId } from '../../explain/partition';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import type { LoggedEvent } from './broker-events';
import { byEffect, EFFECTS, type ChangeKind, type Effect, type Impact } from './effects';
import { mayLoseRecords, type Episode, type Typical } from './episode';

/** Lines that say the same are separate episodes after this much quiet. Followers fall behind and catch up one partition at a time. */
const quietMs = (kind: Episode['kind']): number =>
  kind === 'lag' || kind === 'rejoin' ? 60_000 : CLOCK_SKEW_MS;
const LINES_KEPT = 4;
/** Stands for the time of a line that has none. */
const UNDATED = -1;

/** A partition's line is part of a broker's event only if it shows that very broker leave or join, at that moment. */
const CHANGE_IN: Partial<Record<Episode['kind'], ChangeKind>> = {
  fenced: 'departure',
  sessionLost: 'departure',
  shutdown: 'departure',
  logDirFailed: 'departure',
  return: 'rejoin',
  start: 'rejoin',
};

/** A broker's event, or the lines of one kind about one broker within `quietMs`. */
class Part {
  /** The positions of the partitions with each effect, as often as they had it. */
  readonly affected: Partial<Record<Effect, number[]>> = {};
  example: { rank: number; typical: Typical; line: SourceLine | undefined } | null = null;
  readonly observers: number[];
  lines: readonly SourceLine[];
  from: number;
  to: number;
  isLatest: boolean;
  isSeenLater = false;

  constructor(
    readonly kind: Episode['kind'],
    readonly broker: number,
    readonly logged?: LoggedEvent,
  ) {
    this.observers = typeof logged?.observer === 'number' ? [logged.observer] : [];
    this.lines = logged?.lines ?? [];
    this.from = logged ? (logged.time ?? UNDATED) : Infinity;
    this.to = logged?.until ?? logged?.time ?? UNDATED;
    this.isLatest = kind === 'absent';
  }

  add({ topic, partition }: PartitionId, position: number, impact: Impact): void {
    const { kind, effects, lines, stateIndex, isExact, observer } = impact;
    if (observer !== undefined && !this.observers.includes(observer)) this.observers.push(observer);
    const time = impact.time ?? UNDATED;
    if (!this.logged && time < this.from) [this.from, this.lines] = [time, lines.slice(0, 1)];
    this.to = Math.max(this.to, time);
    this.isSeenLater = impact.isSeenLater;
    this.isLatest ||= !isExact && !this.logged && !impact.isSeenLater;
    for (const effect of effects) (this.affected[effect] ??= []).push(position);
    const rank = 2 * EFFECTS.indexOf(effects.at(-1) ?? 'rejoined') + (lines[0]?.text ? 1 : 0);
    if (rank <= (this.example?.rank ?? -1)) return;
    const later =
      kind === 'truncation' || kind === 'deletion' || kind === 'rejectedWrite'
        ? { laterAt: time }
        : {};
    this.example = { rank, typical: { topic, partition, stateIndex, ...later }, line: lines[0] };
  }
}

type Run = [Part, ...Part[]];

/** Where the lines of one kind about one broker can go. */
interface Subject {
  readonly events: Part[];
  readonly periods: Map<number, Part>;
}

const byTime = bisector((part: Part) => part.from);

export class EpisodeBuilder {
  private readonly events: readonly Part[];
  private readonly changes: Part[] = [];
  private readonly subjects: Partial<Record<ChangeKind, Map<number, Subject>>> = {};

  constructor(logged: readonly LoggedEvent[]) {
    this.events = logged.map((each) => new Part(each.kind, each.broker, each)).sort(inOrder);
    for (const event of this.events) {
      const kind = CHANGE_IN[event.kind];
      if (kind !== undefined) this.subjectOf(kind, event.broker).events.push(event);
    }
  }

  /** `position` tells the partitions apart. */
  add(id: PartitionId, position: number, impact: Impact): void {
    const { kind, broker, time } = impact;
    const { events, periods } = this.subjectOf(kind, broker);
    // What an undated output shows never joins what the lines above it show.
    const period = Math.floor((time ?? UNDATED) / quietMs(kind)) + (impact.isSeenLater ? 0.5 : 0);
    let part = eventOf(impact, events) ?? periods.get(period);
    if (part === undefined) {
      periods.set(period, (part = new Part(kind, broker)));
      this.changes.push(part);
    }
    part.add(id, position, impact);
  }

  private subjectOf(kind: ChangeKind, broker: number): Subject {
    const byBroker = (this.subjects[kind] ??= new Map<number, Subject>());
    let subject = byBroker.get(broker);
    if (subject === undefined) byBroker.set(broker, (subject = { events: [], periods: new Map() }));
    return subject;
  }

  /** In order. Changes of state without a time count only if none has one, because they may be the same changes. */
  finish(): Episode[] {
    const { changes } = this;
    const isDated = [...this.events, ...changes].some(
      ({ from, example }) => example && from !== UNDATED,
    );
    const kept = changes.filter(
      ({ from, kind }) => !isDated || from !== UNDATED || mayLoseRecords({ kind }),
    );
    const runs: Run[] = [];
    const open = new Map<string, { run: Run; to: number }>();
    for (const part of [...this.events, ...kept].sort(inOrder)) {
      const { kind, broker, from, to, isSeenLater } = part;
      const key = `${kind} ${broker} ${isSeenLater}`;
      const own = open.get(key);
      const goesOn = own && !(kind in CHANGE_IN) && from - own.to <= quietMs(kind);
      const last = runs.at(-1);
      // Joining failed fetches from two leaders would not tell who failed to fetch from whom.
      const isTogether =
        last?.[0].kind === kind &&
        last[0].isSeenLater === isSeenLater &&
        kind !== 'outage' &&
        from !== UNDATED &&
        from - last[0].from <= CLOCK_SKEW_MS;
      let run = goesOn ? own.run : isTogether ? last : undefined;
      if (run === undefined) runs.push((run = [part]));
      else run.push(part);
      open.set(key, { run, to: Math.max(to, own?.to ?? to) });
    }
    return runs.map(episodeOf);
  }
}

function eventOf(
  { kind, time, isExact, isSeenLater }: Impact,
  events: readonly Part[],
): Part | undefined {
  if (isSeenLater) return undefined;
  // A broker may have left during a gap in the lines, but cannot have rejoined before its return.
  if (time === null || events.length === 0 || !(isExact || kind === 'rejoin')) return undefined;
  const nearest = events[byTime.center(events, time)];
  return Math.abs((nearest?.from ?? NaN) - time) <= CLOCK_SKEW_MS ? nearest : undefined;
}

function inOrder(one: Part, other: Part): number {
  const lineOf = ({ from, lines }: Part): number => (from === UNDATED ? (lines[0]?.line ?? 0) : 0);
  const stateOf = ({ logged, example }: Part): number =>
    logged ? 0 : (example?.typical.stateIndex ?? 0);
  return (
    one.from - other.from ||
    Number(one.isSeenLater) - Number(other.isSeenLater) ||
    stateOf(one) - stateOf(other) ||
    lineOf(one) - lineOf(other)
  );
}

function episodeOf(run: Run, index: number): Episode {
  const [{ kind, from, isSeenLater }] = run;
  const { example } = run.reduce((best, part) =>
    (part.example?.rank ?? -1) > (best.example?.rank ?? -1) ? part : best,
  );
  const byBroker = [...groupBy(run, ({ broker }) => broker).values()];
  const lines = [
    ...byBroker.flatMap(([first]) => first.lines).slice(0, LINES_KEPT),
    example?.line ?? [],
  ].flat();
  return {
    kind,
    position: index + 1,
    brokers: ascending(run.flatMap(({ broker }) => (broker === NO_LEADER ? [] : broker))),
    observers: ascending(run.flatMap(({ observers }) => observers)),
    time: from === UNDATED ? null : from,
    until: from === UNDATED ? null : run.reduce((last, { to }) => Math.max(last, to), from),
    isLatest: run.some(({ isLatest }) => isLatest),
    isSeenLater,
    isFromOutputs: lines.length > 0 && lines.every(isSnapshotLine),
    counts: byEffect((effect) => partitionsWith(effect, run)),
    repeats: byBroker.some(
      (parts) =>
        partitionsWith('lostReplica', parts) <
        sum(parts, ({ affected }) => affected.lostReplica?.length),
    ),
    typical: example?.typical ?? null,
    lines: [...new Set(lines)],
  };
}

function partitionsWith(effect: Effect, parts: readonly Part[]): number {
  let positions: Set<number> | undefined;
  for (const { affected } of parts)
    for (const position of affected[effect] ?? []) (positions ??= new Set()).add(position);
  return positions?.size ?? 0;
}
