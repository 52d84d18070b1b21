import type { Condition } from './changes';
import { NumberList } from './number-list';

/** The counts from a time on. */
export interface Point {
  readonly time: number;
  readonly underReplicated: number;
  readonly offline: number;
}

/** A longer series keeps the highest and the last counts of this many equal periods. */
const PERIODS = 500;
/** A step is stored as `time * KINDS + kind`. At one time, counts fall before they rise. */
const STEPS = [
  ['underReplicated', -1],
  ['offline', -1],
  ['underReplicated', 1],
  ['offline', 1],
] as const;

/** Counts the under-replicated and the offline partitions over time. */
export class SeriesBuilder {
  private readonly steps = new NumberList(Float64Array);
  private from = Infinity;
  private to = -Infinity;
  private last: Condition | null = null;
  /** The partitions whose last condition is not healthy. */
  private troubled = 0;

  beginPartition(): void {
    this.last = null;
  }

  add(condition: Condition): void {
    // Lines from brokers with different clocks can be out of order.
    const time = Math.max(condition.time, this.last?.time ?? 0);
    const { isUnderReplicated, isOffline } = condition;
    if (isUnderReplicated !== (this.last?.isUnderReplicated ?? false))
      this.steps.push(time * STEPS.length + (isUnderReplicated ? 2 : 0));
    if (isOffline !== (this.last?.isOffline ?? false))
      this.steps.push(time * STEPS.length + (isOffline ? 3 : 1));
    this.troubled += Number(isTroubled(condition)) - Number(isTroubled(this.last));
    this.last = { time, isUnderReplicated, isOffline };
    this.cover(time);
  }

  /** Adds a time without a leader to a partition whose other conditions have been added. */
  addOffline(from: number, to: number, wasUnderReplicated: boolean): void {
    this.beginPartition();
    this.add({ time: from, isOffline: true, isUnderReplicated: !wasUnderReplicated });
    this.add({ time: to, isOffline: false, isUnderReplicated: false });
  }

  /** Makes the series begin no later, and end no earlier, than this time. */
  cover(time: number): void {
    this.from = Math.min(this.from, time);
    this.to = Math.max(this.to, time);
  }

  /** Makes a series that ends in trouble go on until this time, at which an output still shows it. */
  holdUntil(time: number): void {
    if (this.troubled > 0) this.to = Math.max(this.to, time);
  }

  /** Empty unless the states have different times. */
  finish(): Point[] {
    const { from, to } = this;
    if (!(from < to)) return [];
    const steps = this.steps.values.sort();
    const timeOf = (step: number | undefined) => Math.floor((step ?? Infinity) / STEPS.length);
    const counts = { underReplicated: 0, offline: 0 };
    const periods = new Map<number, { peak: Point; last: Point }>();
    for (const [index, step] of steps.entries()) {
      const [name, by] = STEPS[step % STEPS.length] ?? STEPS[0];
      counts[name] += by;
      const time = timeOf(step);
      if (timeOf(steps[index + 1]) === time) continue;
      const period = Math.floor(((time - from) / (to - from)) * PERIODS);
      const last = { time, ...counts };
      const peak = periods.get(period)?.peak ?? last;
      periods.set(period, {
        last,
        peak: {
          time: peak.time,
          underReplicated: Math.max(peak.underReplicated, last.underReplicated),
          offline: Math.max(peak.offline, last.offline),
        },
      });
    }
    const points = [...periods.values()].flatMap(({ peak, last }) =>
      peak.time === last.time ? [last] : [peak, last],
    );
    return [
      ...(points[0]?.time === from ? [] : [{ time: from, underReplicated: 0, offline: 0 }]),
      ...points,
      ...(points.at(-1)?.time === to ? [] : [{ time: to, ...counts }]),
    ];
  }
}

function isTroubled(condition: Condition | null): boolean {
  return condition !== null && (condition.isUnderReplicated || condition.isOffline);
}
