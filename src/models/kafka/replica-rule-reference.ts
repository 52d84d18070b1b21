/** The rules of reassignment and the log start offset, as topics of the Kafka model's rule reference. */
export const replicaRuleTopics = {
  Reassignment: {
    'RA-1': {
      name: 'Requesting a reassignment',
      statement:
        'A request lists all the replicas that the partition should have, so it can also change the replication factor. The list needs at least one broker, and each must be registered and appear once; otherwise the error is INVALID_REPLICA_ASSIGNMENT. The response does not wait for any data to be copied.',
      sources: ['ReplicationControlManager.alterPartitionReassignments'],
    },
    'RA-2': {
      name: 'Starting a reassignment',
      statement:
        'The controller records which replicas it is adding and removing. Until the reassignment completes, the replica list is the target followed by the replicas being removed. The leader and its epoch stay the same.',
      sources: ['PartitionReassignmentReplicas'],
    },
    'RA-3': {
      name: 'Replicas during a reassignment',
      statement:
        'A new replica fetches from an empty log and joins the ISR like any follower. It does not make the partition count as under-replicated. A replica that is being removed keeps all its duties and can still be elected.',
      sources: ['Partition.updateAssignmentAndIsr'],
    },
    'RA-4': {
      name: 'When a reassignment completes',
      statement:
        'A reassignment completes with the first partition change whose ISR has every new replica and at least one target replica. If the replication factor falls, the ISR must have all target replicas. Neither min.insync.replicas nor a timeout applies.',
      sources: ['PartitionReassignmentReplicas.maybeCompleteReassignment'],
    },
    'RA-5': {
      name: 'Completing a reassignment',
      statement:
        'Completion takes the old replicas out of the replica list and the ISR. If one of them was the leader, the first eligible target replica is elected. Removing any replica starts a new leader epoch, even under the same leader.',
      sources: ['PartitionChangeBuilder.completeReassignmentIfNeeded'],
    },
    'RA-6': {
      name: 'A removed replica deletes its log',
      statement:
        'When its metadata no longer lists it as a replica, a broker stops leading or fetching and deletes the log. Requests for the partition then fail with NOT_LEADER_OR_FOLLOWER. A broker that was down does this after it starts.',
      sources: ['ReplicaManager.applyDelta'],
    },
    'RA-7': {
      name: 'Cancelling a reassignment',
      statement:
        'A cancellation removes the new replicas and keeps the others in their current order, which can change the preferred leader. It fails if no reassignment is in progress, or if it would empty the ISR while unclean elections are disabled.',
      sources: ['PartitionReassignmentRevert'],
    },
    'RA-8': {
      name: 'Minimum ISR during a reassignment',
      statement:
        'min.insync.replicas is capped at the length of the current replica list. With one replica left, acks=all needs only one copy. Adding a replica raises the cap at once, which can reject writes until that replica is in sync.',
      sources: ['ReplicationControlManager.getTopicEffectiveMinIsr'],
    },
    'RA-9': {
      name: 'Removed replicas in the ELR',
      statement:
        'The ELR is computed with the minimum ISR that applied before the change. A removed replica can therefore enter the ELR, but elections ignore it because it is not in the replica list.',
      sources: ['PartitionChangeBuilder.maybePopulateTargetElr'],
    },
    'RA-10': {
      name: 'A second reassignment',
      statement:
        'A request during a reassignment is compared with the combined replica list. If it adds no replica, the earlier list of new replicas stays in place, and likewise for removals.',
      sources: ['ReplicationControlManager.changePartitionReassignment'],
    },
  },
  'Log start offset': {
    'LS-1': {
      name: 'Log start offset',
      statement:
        'Every replica keeps its own log start offset, which never exceeds its high watermark. A fetch below it fails with OFFSET_OUT_OF_RANGE. The remaining records keep their offsets.',
      sources: ['UnifiedLog.maybeIncrementLogStartOffset'],
    },
    'LS-2': {
      name: 'Deleting records',
      statement:
        'DeleteRecords moves the leader’s log start offset up to the requested offset, or to the high watermark for -1. Only committed records can be deleted: a higher offset fails with OFFSET_OUT_OF_RANGE.',
      sources: ['Partition.deleteRecordsOnLeader'],
    },
    'LS-3': {
      name: 'Low watermark',
      statement:
        'The leader responds to DeleteRecords when every replica on an unfenced broker has reported a log start at or above the requested offset. The lowest of these is the low watermark. If the request times out first, the records stay deleted.',
      sources: ['Partition.lowWatermarkIfLeader'],
    },
    'LS-4': {
      name: 'Followers adopt the log start offset',
      statement:
        'A follower learns the leader’s log start offset from fetch responses and raises its own. A waiting fetch is not woken for this, so an idle follower can be one long poll late.',
      sources: ['ReplicaFetcherThread.processPartitionData'],
    },
    'LS-5': {
      name: 'Leader epochs below the log start',
      statement:
        'When the log start offset rises, the leader epoch cache forgets the epochs that ended below it. The oldest remaining entry then begins at the log start. Producer state is not affected.',
      sources: ['LeaderEpochFileCache.truncateFromStartAsyncFlush'],
    },
    'LS-6': {
      name: 'A follower behind the log start',
      statement:
        'If the leader has deleted the records that a follower needs next, the fetch fails with OFFSET_OUT_OF_RANGE. The follower looks up the leader’s log start offset, discards its own log and continues from there.',
      sources: ['AbstractFetcherThread.fetchOffsetAndTruncate'],
    },
    'LS-7': {
      name: 'Retention',
      statement:
        'Every log.retention.check.interval.ms, each replica deletes the segments whose newest record is older than retention.ms. A segment with uncommitted records is kept, so retention stops while the high watermark does not advance. In the simulation a log has one segment.',
      sources: ['UnifiedLog.deleteOldSegments'],
    },
    'LS-8': {
      name: 'The log start offset can move back',
      statement:
        'The log start offset is checkpointed once a minute and at a clean shutdown. After a crash, a replica can therefore serve recently deleted records again. Truncating below the log start offset lowers it too.',
      sources: ['LogLoader.load'],
    },
  },
} as const;
