import { messages, type Value } from '../../i18n/messages';

export const whatIf = messages('what-if', {
  questionStep: 'Before',
  faultStep: 'The change',
  outcomeStep: 'Outcome',
  after: (time: Value) => `After ${time}`,
  producerWrites: (acks: Value) => `A producer keeps writing with acks=${acks}.`,
  faultsLast: 'From here on, no fault ends by itself.',
  nothingLost: 'Nothing was lost, and no write waited longer than 1 s.',
  nothingMoreLost: 'Nothing more was lost, and no write waited longer than 1 s.',
  dependsOnTiming: (acks: Value) =>
    `With acks=${acks}, a leader change with different timing can lose records.`,
  noLoss: 'No acknowledged record was lost.',
  beganEarlier: (time: Value) => `Writes had already waited for ${time} before this what-if.`,
  notRetried: (record: Value) => `The lesson sent ${record} without retries.`,
  failedButKept: (record: Value) =>
    `Failed only means not acknowledged: ${record} is in the leader’s log.`,
  earlier: (text: Value) => `Earlier: ${text}`,
  later: (time: Value, text: Value) => `After ${time}: ${text}`,
  writesWait: (obstacle: Value) => `Writes wait, because ${obstacle}.`,
  consumerWaits: (obstacle: Value) => `The consumer gets nothing, because ${obstacle}.`,
  repeats: 'Then these changes start to repeat.',
  alsoPaused: (partitions: Value) => `Writes also had to wait in ${partitions}.`,
  alsoChanges: (partitions: Value) => `This what-if also changes the outcome in ${partitions}.`,
  spares: (partitions: Value) => `This what-if prevents harm in ${partitions}.`,
  alsoAffected: (partitions: Value) => `The outcome is similar in ${partitions}.`,
  alsoBlocked: (partitions: Value) =>
    `In ${partitions}, writes waited behind the same producer’s writes to another partition.`,
  sameWithout: 'With nothing repaired, writes would fare the same without this what-if.',
  without: (outcome: Value) => `Without this what-if, and with nothing repaired: ${outcome}`,
  notPossible: 'That cannot happen at this step',
  chooseAnother: 'Choose another question.',
  computing: 'Working out the answer…',
});
