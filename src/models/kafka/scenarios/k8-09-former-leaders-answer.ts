import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** KAFKA-18991. Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'former-leaders-answer',
  number: 'K8.9',
  chapter: 'Counterexamples found by random testing',
  title: 'Eight commands: former leaders answer late',
  summary: 'Two leaders freeze in turn. When they wake up, their answers are still believed.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-18991' }],
  config: olderKafka('staleFetchGuard'),
  opensAt: 'first pause',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.9: a follower takes an answer to a fetch of an epoch that is over. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'first pause',
        text: 'Broker 1 froze before “a” reached it. Broker 2 leads in epoch 1.',
      },
    },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'second pause',
        text: 'Broker 2 froze. Broker 1 woke up, appended “a” and answered an old fetch, and broker 3 took the record. Now broker 3 leads in epoch 2, and “a” is committed.',
      },
      question: {
        ask: 'Broker 2 is frozen. Broker 1 wakes up, appends “a” and answers the fetch that broker 3 sent in epoch 0. Where does the log of broker 3 end?',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 1 },
          { answer: 0, ifOnly: 'a follower ignored answers of an older epoch' },
        ],
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'cut',
        text: 'Broker 2 wakes up and answers a fetch of epoch 1: the logs part at offset 0. Broker 1, in the ISR, cuts the committed “a”, and lacks it until its next fetch. Step back to see it.',
      },
    },
  ],
  checks: [
    { after: 'first pause', expect: { leader: 2, leaderEpoch: 1 } },
    { after: 'second pause', expect: { leader: 3, isr: [1, 3], highWatermark: 1 } },
    { after: 'cut', expect: { isr: [1, 2, 3], values: { 1: ['a'] } } },
  ],
  breaks: [{ invariant: 'isrHoldsCommitted', at: 'cut' }],
});
