import { messages } from '#i18n/messages';

/** The choice of one of several partitions. */
export const partitionChoice = messages('partition-choice', {
  label: 'Partition',
  choose: 'Choose one',
  needsPartition: 'This is shown for one partition at a time.',
});
