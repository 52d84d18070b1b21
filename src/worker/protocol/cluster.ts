import type { ClientExperience } from '#core/client-experience';
import type { BrokerId, LeaderEpoch, Ms, Offset, PartitionIndex } from '#core/ids';
import type { RecordValue } from '#core/log';
import type { SlowIoView } from '#core/log-dir-view';
import type { PartitionHealth } from '#core/partition-health';
import type { Scoreboard } from '#core/scoreboard';
import type { ThrottleView } from '#core/throttle-view';
import type { WindowRecord } from '#core/view';
import type { ProduceWindow } from '#engine/window';

/** Every partition of a run at one frame, as the cluster view draws it. */
export interface WholeCluster {
  /** By index. */
  readonly partitions: readonly PartitionSummary[];
  /** The partitions that the frame's events concern, or at a lesson's step those of the whole step. */
  readonly changed: readonly PartitionIndex[];
  /** The keys that chose the partitions of the newest records. `id` counts the records of a partition. */
  readonly keys: readonly {
    readonly key: string;
    readonly partition: PartitionIndex;
    readonly id: number;
  }[];
  /** The same throughout a lesson, and null outside one. A partition's weight counts the steps that change it. */
  readonly plan: { readonly weights: readonly number[]; readonly longestLog: number } | null;
  /** The first records of hand-made requests that were acknowledged and then lost, in any partition. */
  readonly lostValues: readonly RecordValue[];
  /** The sum of all partitions. The time without writes is that of the partition with the most. */
  readonly scoreboard: Scoreboard;
  /** For how long a consumer has been stuck, in the partition with the most. */
  readonly stuckMs: Ms;
}

/** A topic with the settings that are in effect. */
export interface LiveTopic {
  readonly name: string;
  readonly partitions: number;
  readonly minInsyncReplicas: number;
  readonly uncleanLeaderElection: boolean;
  /** Without the replicas that a reassignment is adding. */
  readonly replicationFactor: number;
}

/** One partition as the controller has registered it, and what its replicas hold. */
export interface PartitionSummary {
  /** As in `orders-0`. */
  readonly name: string;
  readonly health: PartitionHealth;
  /** What is true for a client, whatever the controller believes. */
  readonly experience: ClientExperience;
  /** A partition that is offline or below min.insync.replicas is usually under-replicated too. */
  readonly isUnderReplicated: boolean;
  readonly leader: BrokerId | null;
  readonly leaderEpoch: LeaderEpoch;
  readonly isr: readonly BrokerId[];
  /** The effective min.insync.replicas. */
  readonly minIsr: number;
  /** In the order of assignment, so the first is the preferred leader. */
  readonly replicas: readonly ReplicaSummary[];
  /** Absent unless its replication is throttled. */
  readonly throttle?: ThrottleView;
  /** Its hand-made produce requests. */
  readonly produceRequests: ProduceWindow;
  readonly scoreboard: Scoreboard;
}

export interface ReplicaSummary {
  readonly brokerId: BrokerId;
  /** A `deposed` one runs and thinks that it leads, although the controller has replaced it. */
  readonly role: 'leader' | 'follower' | 'outOfSync' | 'deposed' | 'offline';
  /** Which of two log directories holds it; absent if its broker has one. */
  readonly logDir?: number;
  /** Only while it waits for a slow directory. */
  readonly slowIo?: SlowIoView;
  /** The newest records of its log, oldest first. */
  readonly records: readonly WindowRecord[];
  readonly endOffset: Offset;
  /** What this replica knows of it. */
  readonly highWatermark: Offset;
}
