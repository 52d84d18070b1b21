/** The errors that say that an ISR was too small for a write. Those of a producer are in no partition's history. */
import type { Period } from '../../history/change';
import { RECOVERY_MS, UNNOTICED_MS } from '../../history/outage-lines';
import type { KnownLines } from '../../store/known-lines';
import { lastTimeIn } from '../../text/time';

/** Null is unknown. */
export interface WriteError {
  readonly partition: string | null;
  readonly time: number | null;
}

/** Each partition's first and last error. If no line names a partition, the first line stands for all. */
export function writeErrorsIn(knownLines: readonly KnownLines[]): WriteError[] {
  const errors = knownLines.filter(({ name }) => name.startsWith('NOT_ENOUGH_REPLICAS'));
  const named = errors
    .flatMap(({ periods }) => [...periods])
    .flatMap(([partition, period]): WriteError[] =>
      period === null
        ? [{ partition, time: null }]
        : [period.earliest, period.latest].map((time) => ({ partition, time })),
    );
  return named.length > 0
    ? named
    : errors.slice(0, 1).map(({ first }) => ({ partition: null, time: lastTimeIn(first.text) }));
}

/** Whether the error can be from a partition that blocked writes in these periods. Without any, it is unknown when it did. */
export function mayBeFrom(
  error: WriteError,
  partition: string,
  periods: readonly Period[],
): boolean {
  const { time } = error;
  if (error.partition !== null && error.partition !== partition) return false;
  if (time === null || periods.length === 0) return true;
  return periods.some(({ start, end }) => {
    // The first line or output does not say since when its state had held.
    const from = start.left.length > 0 ? (start.time?.earliest ?? time) : time;
    return from - UNNOTICED_MS <= time && time <= (end?.time?.latest ?? time) + RECOVERY_MS;
  });
}
