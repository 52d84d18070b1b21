/** What changes smoothly between two frames: a band grows or shrinks, and a replica's former look fades out. */
import { between } from '../../stage/layout/between';
import { verticalPath } from '../../stage/layout/paths';
import { replicaOn, type ReplicaMark } from './replicas';
import type { Column } from './scene';

/** The SVG path of a column's band, with `change` from 0 (as in `former`) to 1. */
export function bandPath(band: Column['band'], former: Column['band'], change: number): string {
  if (band === null) return '';
  const at = (end: 'top' | 'bottom'): number =>
    between({ from: (former ?? band)[end], to: band[end] }, change);
  return verticalPath(band.x, at('top'), at('bottom'));
}

/** The replicas as they were, of those whose role has changed or that have been removed. */
export function fadingReplicas(
  former: readonly Column[],
  columns: readonly Column[],
): readonly ReplicaMark[] {
  return former.flatMap(({ replicas }, index) =>
    replicas.filter(({ brokerId, role, down }) => {
      const now = replicaOn(columns[index]?.replicas ?? [], brokerId);
      return now?.role !== role || now.down !== down;
    }),
  );
}
