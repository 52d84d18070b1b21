import { messages } from '../../../i18n/messages';

/** What a chart calls each measure. */
export const measureNames = messages('measure-names', {
  producerWait: 'The producer’s longest wait',
  acknowledged: 'Acknowledged records',
  failed: 'Failed records',
  lost: 'Acknowledged records lost',
  duplicated: 'Duplicated records',
  truncated: 'Truncated records',
  smallestIsr: 'Smallest ISR',
  leaderChanges: 'Leader changes',
  underReplicatedTime: 'Time under-replicated',
  offlineTime: 'Time without a leader',
  blockedPartitions: 'Partitions that reject writes',
  recordsBehind: 'Records behind the leader',
  copies: 'Copies of the newest record',
  logLength: 'Records in the log',
  finalIsr: 'ISR members at the end',
  leaderDownTime: 'Time without a working leader',
  offlinePartitions: 'Offline partitions',
  usedPartitions: 'Partitions with records',
  emptyPartitions: 'Empty partitions',
  mostLeaders: 'Leaders on the busiest broker',
  consumerWait: 'The consumer’s wait',
  followerReads: 'Records read from a follower',
  reassignmentTime: 'Time that the move takes',
});
