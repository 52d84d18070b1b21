import { messages, type Value } from '../../i18n/messages';

export const whatIf = messages('what-if', {
  questionStep: 'Before',
  faultStep: 'The change',
  outcomeStep: 'Outcome',
  after: (time: Value) => `After ${time}`,
  producerWrites: (acks: Value) => `A producer keeps writing with acks=${acks}.`,
  nothingLost: 'Nothing was lost, and no write waited longer than 1 s.',
  nothingMoreLost: 'Nothing more was lost, and no write waited longer than 1 s.',
  dependsOnTiming: (acks: Value) =>
    `With acks=${acks}, a change of leader at another moment can lose records.`,
  noLoss: 'No acknowledged record was lost.',
  beganEarlier: (time: Value) => `The wait began ${time} before this what-if.`,
  notRetried: 'A request that was already pending failed, because it was sent without retries.',
  notPossible: 'That cannot happen at this step',
  chooseAnother: 'Choose another question.',
  computing: 'Working out the answer…',
});
