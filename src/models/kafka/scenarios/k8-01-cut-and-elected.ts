import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'cut-and-elected',
  number: 'K8.1',
  chapter: 'Counterexamples found by random testing',
  title: 'Five commands: a follower cuts its log and is elected',
  summary: 'An acknowledged record is lost, although no disk loses anything.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-101' }],
  config: olderKafka('truncateByHighWatermark'),
  opensAt: 'committed',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.1: a broker that begins to follow cuts its log to its own high watermark. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'committed',
        text: 'All three brokers have “a”, and it is acknowledged. The followers have not heard yet that the high watermark is 1.',
      },
    },
    { command: { type: 'shutdown', broker: 1 } },
    {
      command: { type: 'crash', node: 2 },
      beat: {
        label: 'two go',
        text: 'Leader 1 is told to shut down, and broker 2, the next in line, crashes.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        text: 'The dead broker 2 is elected first. Broker 3 begins to follow it and cuts “a”. Then broker 2 is fenced, and broker 3 leads with an empty log.',
      },
      question: {
        ask: 'Broker 3 follows broker 2 for a while, and then leads. Where does its log end?',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 0 },
          { answer: 1, ifOnly: 'a follower cut only where its leader says that their logs part' },
        ],
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermarks: { 1: 1, 2: 0, 3: 0 } } },
    { after: 'lost', expect: { leader: 3, values: { 3: [] } } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'lost' },
    { invariant: 'noCommittedLoss', at: 'lost' },
    { invariant: 'ackedAllDurable', at: 'lost' },
  ],
});
