import { effectiveMinIsrOf, type ClusterView } from './view';

/** The worst that is true of a partition, by what the controller has registered. */
export type PartitionHealth = 'offline' | 'belowMinIsr' | 'underReplicated' | 'healthy';

/** MP-13: with or without a leader. Replicas that a reassignment is adding do not count. */
export function isUnderReplicated({ partition }: ClusterView<unknown>): boolean {
  return partition.isr.length < partition.replicas.length - (partition.adding?.length ?? 0);
}

export function healthOf(view: ClusterView<unknown>): PartitionHealth {
  if (view.partition.leader === null) return 'offline';
  if (view.partition.isr.length < effectiveMinIsrOf(view)) return 'belowMinIsr';
  return isUnderReplicated(view) ? 'underReplicated' : 'healthy';
}
