import type { PartitionEvidence, SourceLine } from '../evidence';
import { LIMITS } from '../limits';

/** However many partitions there are, this many with the most lines keep a useful history. */
const BUSIEST = 100;
const ENTRIES_OF_BUSIEST = 200;

/** How much of a partition's history is kept. */
interface Allowance {
  /** Of states, and of facts. */
  readonly entries: number;
  readonly linesPerEntry: number;
}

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

/** The latest states of a whole history, and the latest facts that come after the first of them. */
export function withinAllowance(
  whole: PartitionEvidence,
  { entries, linesPerEntry }: Allowance,
): PartitionEvidence {
  const { states, facts } = whole;
  const fits = Math.max(states.length, facts.length) <= entries;
  if (fits && linesPerEntry === LIMITS.linesPerEvent) return whole;
  const omitted = Math.max(0, states.length - entries);
  const linesOf = ({ lines }: { readonly lines: readonly SourceLine[] }) =>
    lines.length > linesPerEntry ? lines.slice(0, linesPerEntry) : lines;
  return {
    ...whole,
    states: states.slice(omitted).map((state) => ({ ...state, lines: linesOf(state) })),
    facts: facts
      .slice(-entries)
      .filter(({ afterState }) => omitted === 0 || afterState >= omitted)
      .map((fact) => ({ ...fact, lines: linesOf(fact), afterState: fact.afterState - omitted })),
    omittedStates: whole.omittedStates + omitted,
  };
}
