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
});
