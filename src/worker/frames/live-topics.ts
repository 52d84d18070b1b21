import type { FrameIndex } from '#core/ids';
import type { TrackHandle } from '#engine/track-handle';
import { splitPartitionName } from '#core/partition-name';
import type { LiveTopic } from '../protocol';

/** The settings of every topic after a frame. As in `kafka-topics`, the replication factor is that of partition 0. */
export function liveTopicsOf(track: TrackHandle, frame: FrameIndex): readonly LiveTopic[] {
  const { partitions } = track.inPartition(null).frame(frame);
  const targets = track.partitionNames.map(splitPartitionName);
  return targets.flatMap((target, index) => {
    if (partitions === undefined || target?.partition !== 0) return [];
    const { settings, controller, partition } = partitions.after(index).view;
    return {
      name: target.topic,
      partitions: targets.filter((other) => other?.topic === target.topic).length,
      minInsyncReplicas: settings.minInsyncReplicas,
      uncleanLeaderElection: controller?.uncleanLeaderElection ?? false,
      replicationFactor: partition.replicas.length - (partition.adding?.length ?? 0),
    };
  });
}
