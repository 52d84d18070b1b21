import type { partitionSentences as english } from './partition-sentences';
import type { Translation } from '#i18n/messages';

/** Chinese of partition-sentences.ts. */
export const partitionSentences: Translation<typeof english> = {
  electionFailed: (partitions) => `${partitions} 的选举失败，因为没有合适的副本。`,
  electionSucceeded: (partitions) => `${partitions} 的选举成功。`,
  noElectionNeeded: '没有分区需要选举。',
};
