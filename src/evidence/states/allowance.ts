import { LIMITS } from '../limits';
import type { Allowance } from './draft';

/** However many partitions there are, this many with the most lines keep a useful history. */
const BUSIEST = 100;
const ENTRIES_OF_BUSIEST = 200;

export const WHOLE_HISTORY: Allowance = {
  entries: LIMITS.statesPerPartition,
  linesPerEntry: LIMITS.linesPerEvent,
};

/** Shares the limit on states among the partitions, by their numbers of lines. Quiet ones keep everything. */
export function allowancesOf(lineCounts: Int32Array): (index: number) => Allowance {
  const ascending = lineCounts.toSorted();
  let remaining: number = LIMITS.states;
  let share: number = LIMITS.statesPerPartition;
  for (const [index, count] of ascending.entries()) {
    const even = Math.floor(remaining / (ascending.length - index));
    if (count > even) {
      share = Math.min(share, Math.max(1, even));
      break;
    }
    remaining -= count;
  }
  const threshold = ascending.at(-BUSIEST) ?? 0;
  const busiest = new Set<number>();
  for (const isBusy of [
    (count: number) => count > threshold,
    (count: number) => count === threshold,
  ]) {
    lineCounts.forEach((count, index) => {
      if (busiest.size < BUSIEST && isBusy(count)) busiest.add(index);
    });
  }
  const large = {
    entries: Math.max(share, ENTRIES_OF_BUSIEST),
    linesPerEntry: LIMITS.linesPerEvent,
  };
  const isAmple = share >= LIMITS.statesPerPartition;
  const small = {
    entries: share,
    linesPerEntry: isAmple ? LIMITS.linesPerEvent : Math.min(share, 3),
  };
  return (index) => (busiest.has(index) ? large : small);
}
