import { groupBy } from '../../core/group-by';
import type { Findings } from '../store/findings';
import type { Rows } from '../store/rows';
import type { Deletion } from '../store/topic-deletions';

const OUTDATED = -1;
/** The replicas that a reassignment removes are deleted this soon after its last state. */
const REMOVED_WITHIN_MS = 5_000;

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

/** When all replicas of a partition were deleted after its last row, which shows a deletion without a controller's line. */
export function deletionOfReplicas(
  { rows, deletedReplicas }: Findings,
  name: string,
  chain: Int32Array,
  replicaCount: number | null,
): number | null {
  if (replicaCount === null || replicaCount === 0) return null;
  const last = chain.reduce((latest, row) => Math.max(latest, rows.time(row)), -Infinity);
  return last < 0 ? null : deletedReplicas.firstOf(name, replicaCount, last + REMOVED_WITHIN_MS);
}
