import { messages, type Value } from '#i18n/messages';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** `partitions` is one name, a few names or a count. */
export const partitionSentences = messages('partition-sentences', {
  count: (count: number) => `${NUMBERS[count] ?? count} partitions`,
  electionFailed: (partitions: Value) =>
    `The election fails for ${partitions}, because no suitable replica is available.`,
  electionSucceeded: (partitions: Value) => `The election succeeds for ${partitions}.`,
  noElectionNeeded: 'No partition needs an election.',
});
