import { groupBy } from '../../core/group-by';
import type { Rows } from '../store/rows';
import type { Deletion } from '../store/topic-deletions';

const OUTDATED = -1;

/** A topic that is created again counts its epochs from 0, so its rows cannot be compared with the old one's. */
export function splitAtDeletions(
  store: Rows,
  chain: Int32Array,
  deletions: readonly Deletion[],
): { rows: Int32Array; deletion: Deletion | null }[] {
  if (deletions.length === 0) return [{ rows: chain, deletion: null }];
  function partOf(row: number): number {
    const { topicId } = store.get(row).details;
    const isInTime = ({ until }: Deletion): boolean => store.time(row) <= until;
    const index = deletions.findIndex((each) =>
      topicId === undefined ? isInTime(each) : each.id === topicId,
    );
    const deletion = deletions[index];
    if (deletion === undefined) return deletions.length;
    return isInTime(deletion) ? index : OUTDATED;
  }
  return [...groupBy([...chain], partOf)]
    .filter(([index]) => index !== OUTDATED)
    .sort(([one], [other]) => one - other)
    .map(([index, rows]) => ({ rows: Int32Array.from(rows), deletion: deletions[index] ?? null }));
}
