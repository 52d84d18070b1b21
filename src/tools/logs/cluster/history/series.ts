import type { SourceLine } from '../../evidence';
import { isSnapshotLine } from '../../explain/partition';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import { isOffline, type Change } from '../../history/change';
import type { PartitionHistory } from '../../history/changes';
import { NumberList } from './number-list';

export interface Counts {
  readonly underReplicated: number;
  readonly offline: number;
}

/** The counts from a time on, with each partition as it was last seen. */
export interface Point extends Counts {
  readonly time: number;
  /** Excludes the partitions that may have recovered unseen. Absent if there are none. */
  readonly proven?: Counts;
}

export function provenAt(point: Point): Counts {
  return point.proven ?? point;
}

/** A longer series keeps the highest and the last counts of this many equal periods. */
const PERIODS = 500;
/** A partition's level has a bit for each count that includes it. */
const [SHORT, OFFLINE, PROVEN_SHORT, PROVEN_OFFLINE] = [1, 2, 4, 8];
/** A step is stored as `(time * LEVELS + before) * LEVELS + after`, which is exact until the year 3084. */
const LEVELS = 16;
/** How long an output, which proves only a moment, is drawn as proven. */
const MOMENT_MS = 1_000;

/** Counts the under-replicated and the offline partitions over time. */
export class SeriesBuilder {
  private readonly steps = new NumberList(Float64Array);
  private from = Infinity;
  private to = -Infinity;
  private endsInTrouble = false;
  /** Of the partition that is being added. */
  private level = 0;
  private time = -Infinity;

  constructor(private readonly isZooKeeper: boolean) {}

  /** `until` is when the partition was deleted. */
  add(history: PartitionHistory, until: number | null): void {
    [this.level, this.time] = [0, -Infinity];
    let lines: readonly SourceLine[] = [];
    for (const [index, change] of history.changes.entries()) {
      const { time, heldUntil, source, joined, state } = change;
      if (time === null) continue;
      const level = levelAfter(change) & ~this.unprovenIn(change, history.changes[index + 1]);
      // Where no line shows a rejoin, the count falls when the broker is back.
      const isBack = source === 'inferred' && joined.length > 0 && time.earliest > this.time;
      const at = isBack || time.latest === Infinity ? time.earliest : time.latest;
      if (heldUntil > this.time && heldUntil >= time.earliest && heldUntil < at)
        this.move(heldUntil, this.level & level);
      this.hold(history, lines, heldUntil, at);
      this.move(at, level);
      this.cover(this.time);
      if (time.latest < Infinity) this.cover(time.latest);
      lines = source === 'inferred' ? [] : state.lines;
    }
    if (this.level === 0) return;
    this.hold(history, lines, history.heldUntil, until ?? Infinity);
    if (until === null) this.endsInTrouble = true;
    else {
      this.move(until, 0);
      this.cover(this.time);
    }
  }

  /** The proven counts that must leave the partition out after this change. */
  private unprovenIn(
    { source, mayBeLate, time, state, after }: Change,
    next: Change | undefined,
  ): number {
    // A broker that was disconnected logs all the states that it missed at once, when they are long over.
    const isReplayed =
      source === 'log' &&
      mayBeLate &&
      (next?.time?.latest ?? NaN) - (time?.latest ?? NaN) < MOMENT_MS;
    if (isOffline(after)) return isReplayed ? PROVEN_OFFLINE & ~this.level : 0;
    // With ZooKeeper, a leader can take a stopping broker back into the ISR, which only that leader logs.
    const isRelayed =
      state.lines.every(({ form }) => form === 'cachedLeaderInfo') && !next?.isDirect;
    return this.isZooKeeper && (source === 'inferred' || isRelayed) ? PROVEN_SHORT : 0;
  }

  /** Keeps the level until `next`. After `heldUntil`, only the outputs among the state's `lines` prove it, each for a moment. */
  private hold(
    history: PartitionHistory,
    lines: readonly SourceLine[],
    heldUntil: number,
    next: number,
  ): void {
    const { level } = this;
    if (level === 0 || heldUntil >= next) return;
    // The lines of a state without a leader share its leader epoch, so no election came between them. An output has no epoch.
    if (level & OFFLINE && !lines.slice(0, 1).some(isSnapshotLine))
      heldUntil = Math.max(
        heldUntil,
        lines.findLast((line) => !isSnapshotLine(line))?.time ?? heldUntil,
      );
    for (const { time } of lines.filter(isSnapshotLine)) {
      if (time === null || time >= next) continue;
      this.doubt(history, heldUntil, time);
      this.move(time, level);
    }
    this.doubt(history, heldUntil, next);
  }

  /** Takes the partition out of the proven counts, if nothing shows its state between the two times. */
  private doubt(history: PartitionHistory, heldUntil: number, next: number): void {
    const offlineUntil = Math.max(heldUntil, this.time + MOMENT_MS);
    if (offlineUntil + CLOCK_SKEW_MS >= next) return;
    const shortUntil = Math.max(offlineUntil, history.shortUntil(this.time));
    this.move(offlineUntil, this.level & ~PROVEN_OFFLINE);
    if (shortUntil + CLOCK_SKEW_MS < next) this.move(shortUntil, this.level & ~PROVEN_SHORT);
  }

  /** Lines from brokers with different clocks can be out of order, but a partition must count only once. */
  private move(time: number, level: number): void {
    this.time = Math.max(this.time, time);
    if (level !== this.level) this.steps.push((this.time * LEVELS + this.level) * LEVELS + level);
    this.level = level;
  }

  /** Makes the series begin no later, and end no earlier, than this time. */
  cover(time: number): void {
    this.from = Math.min(this.from, time);
    this.to = Math.max(this.to, time);
  }

  /** Makes a series that ends in trouble go on until this time, at which an output still shows it. */
  holdUntil(time: number): void {
    if (this.endsInTrouble) this.to = Math.max(this.to, time);
  }

  /** Empty unless the states have different times. */
  finish(): Point[] {
    const { from, to } = this;
    if (!(from < to)) return [];
    const steps = this.steps.values.sort();
    const timeOf = (step: number | undefined) => Math.floor((step ?? Infinity) / LEVELS ** 2);
    const counts = [0, 0, 0, 0];
    const periods = new Map<
      number,
      { first: number; last: number; peaks: number[]; counts: number[] }
    >();
    for (let index = 0; timeOf(steps[index]) <= to; index++) {
      const time = timeOf(steps[index]);
      const levels = (steps[index] ?? 0) - time * LEVELS ** 2;
      for (let bit = 0; bit < counts.length; bit++)
        counts[bit] = (counts[bit] ?? 0) + ((levels >> bit) & 1) - (((levels / LEVELS) >> bit) & 1);
      if (timeOf(steps[index + 1]) === time) continue;
      const period = Math.floor(((time - from) / (to - from)) * PERIODS);
      const known = periods.get(period);
      const peaks = counts.map((count, bit) => Math.max(count, known?.peaks[bit] ?? 0));
      periods.set(period, { first: known?.first ?? time, last: time, peaks, counts: [...counts] });
    }
    const points = [...periods.values()].flatMap(({ first, last, peaks, counts }) => [
      ...(first === last ? [] : [pointOf(first, peaks)]),
      pointOf(last, counts),
    ]);
    return [
      ...(points[0]?.time === from ? [] : [pointOf(from, [])]),
      ...points,
      ...(points.at(-1)?.time === to ? [] : [pointOf(to, counts)]),
    ];
  }
}

function levelAfter({ after }: Change): number {
  return (
    (after.isUnderReplicated ? SHORT | PROVEN_SHORT : 0) |
    (isOffline(after) ? OFFLINE | PROVEN_OFFLINE : 0)
  );
}

/** `counts` are in the order of a level's bits. */
function pointOf(time: number, counts: readonly number[]): Point {
  const [underReplicated = 0, offline = 0, provenShort = 0, provenOffline = 0] = counts;
  const point = { time, underReplicated, offline };
  return provenShort === underReplicated && provenOffline === offline
    ? point
    : { ...point, proven: { underReplicated: provenShort, offline: provenOffline } };
}
