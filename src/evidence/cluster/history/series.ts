import { isOffline, periodsOf, type Change, type Period } from '../../history/change';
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
  private endsInTrouble = false;

  /** `until` is when the partition was deleted. */
  add(changes: readonly Change[], until: number | null): void {
    for (const { time } of changes)
      if (time !== null && time.latest < Infinity) this.cover(time.latest);
    this.addPeriods(
      0,
      periodsOf(changes, (each) => each.isUnderReplicated),
      until,
    );
    this.addPeriods(1, periodsOf(changes, isOffline), until);
  }

  /** A period ends when it is last proven, if it may have ended then, or else when its end is seen. `kind` is that of the step at the end. */
  private addPeriods(kind: number, periods: readonly Period[], until: number | null): void {
    // Lines from brokers with different clocks can be out of order, but a partition must count only once.
    let countedUntil = -Infinity;
    for (const { start, end, heldUntil } of periods) {
      if (start.time === null) continue;
      const from = Math.max(start.time.latest, countedUntil);
      const isBoundByReturn =
        end !== null && heldUntil > from && heldUntil >= (end.time?.earliest ?? Infinity);
      const to = isBoundByReturn ? heldUntil : (end?.time?.latest ?? until);
      this.steps.push(from * STEPS.length + kind + 2);
      if (to === null) this.endsInTrouble = true;
      else {
        countedUntil = Math.max(from, to === Infinity ? from : to);
        this.steps.push(countedUntil * STEPS.length + kind);
        this.cover(countedUntil);
      }
    }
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
    const timeOf = (step: number | undefined) => Math.floor((step ?? Infinity) / STEPS.length);
    const counts = { underReplicated: 0, offline: 0 };
    const periods = new Map<number, { peak: Point; last: Point }>();
    for (let index = 0; index < steps.length; index++) {
      const step = steps[index] ?? 0;
      const time = timeOf(step);
      const kind = STEPS[step - time * STEPS.length] ?? STEPS[0];
      counts[kind[0]] += kind[1];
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
