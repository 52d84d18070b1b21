import { bisectLeft } from 'd3';
import { groupBy } from '../../core/group-by';
import type { SourceLine } from '../evidence';
import type { Rows } from '../store/rows';

/** How long a broker can still log about a topic that the controller has deleted. */
const DELAY_MS = 1_000;

/** A topic that is created again counts its epochs from 0, so its rows cannot be compared with the old one's. */
export function splitAtDeletions(
  store: Rows,
  chain: Int32Array,
  deletions: readonly SourceLine[],
): { rows: Int32Array; deletion: SourceLine | null }[] {
  if (deletions.length === 0) return [{ rows: chain, deletion: null }];
  const ends = deletions.map(({ time }) => (time ?? 0) + DELAY_MS);
  return [...groupBy([...chain], (row) => bisectLeft(ends, store.time(row)))]
    .sort(([one], [other]) => one - other)
    .map(([index, rows]) => ({ rows: Int32Array.from(rows), deletion: deletions[index] ?? null }));
}
