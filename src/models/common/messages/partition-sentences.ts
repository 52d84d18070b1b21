import { messages, type Value } from '#i18n/messages';

/** `partitions` is one name, a few names or a count. */
export const partitionSentences = messages('partition-sentences', {
  electionFailed: (partitions: Value) =>
    `The election fails for ${partitions}, because no suitable replica is available.`,
  electionSucceeded: (partitions: Value) => `The election succeeds for ${partitions}.`,
  noElectionNeeded: 'No partition needs an election.',
});
