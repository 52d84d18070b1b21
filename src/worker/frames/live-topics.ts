import type { FrameIndex } from '../../core/ids';
import type { TrackHandle } from '../../engine/track-handle';
import { splitPartitionName } from '../../models/common/target';
import type { LiveTopic } from '../protocol';

/** The settings of every topic after a frame. As in `kafka-topics`, the replication factor is that of partition 0. */
export function liveTopicsOf(track: TrackHandle, frame: FrameIndex): readonly LiveTopic[] {
  const { partitions } = track.inPartition(null).frame(frame);
  return track.partitionNames.flatMap((partitionName, index) => {
    const target = splitPartitionName(partitionName);
    if (partitions === undefined || target?.partition !== 0) return [];
    const { settings, controller, partition } = partitions.after(index).view;
    return {
      name: target.topic,
      minInsyncReplicas: settings.minInsyncReplicas,
      uncleanLeaderElection: controller?.uncleanLeaderElection ?? false,
      replicationFactor: partition.replicas.length - (partition.adding?.length ?? 0),
    };
  });
}
