import type { TrackHandle } from '../track-handle';

/** The run once for each of its partitions. */
export function eachPartition(track: TrackHandle): readonly TrackHandle[] {
  const { partitionNames } = track;
  if (partitionNames.length === 0) return [track];
  return partitionNames.map((_, partition) => track.inPartition(partition));
}

/** The run as the partition with this name sees it. Without such a partition, the whole run. */
export function partitionNamed(track: TrackHandle, name: string | null | undefined): TrackHandle {
  const partition = track.partitionNames.indexOf(name ?? '');
  return track.inPartition(partition < 0 ? null : partition);
}

/** The name of the partition that a handle shows; null for a whole run. */
export function partitionNameOf({ partitionNames, partition }: TrackHandle): string | null {
  return partitionNames[partition ?? -1] ?? null;
}
