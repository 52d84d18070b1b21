import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'cut-and-elected',
  number: 'K8.1',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal data loss from high watermark truncation',
  summary:
    'In five commands, a follower truncates an acknowledged record and is then elected. No disk loses any data.',
  level: 'advanced',
  keywords: ['data loss', 'log truncation', 'acks=all', 'KIP-101', 'random testing'],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-101' }],
  config: olderKafka('truncateByHighWatermark'),
  opensAt: 'committed',
  start: {
    label: 'start',
    name: 'Without KIP-101',
    text: 'In this run, a follower truncates to its own high watermark whenever the leader changes. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.1.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'committed',
        name: '“a” is acknowledged',
        text: 'All three brokers have “a”, and the leader has acknowledged it. The followers do not know yet that the high watermark is 1.',
      },
    },
    { command: { type: 'shutdown', broker: 1 } },
    {
      command: { type: 'crash', node: 2 },
      beat: {
        label: 'two go',
        name: 'Two brokers go down',
        text: 'The leader, broker 1, starts a controlled shutdown, and broker 2 crashes. Broker 2 is next in line to become the leader.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        name: '“a” is lost',
        text: 'Broker 3 becomes the leader with an empty log, and “a” is lost. The controller first elected the crashed broker 2, which made broker 3 truncate its log. Broker 3 took over once broker 2 was fenced.',
      },
      question: {
        ask: 'Broker 3 will follow broker 2 for a while and then become the leader. What will its log end offset be?',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 0 },
          {
            answer: 1,
            ifOnly: 'a follower truncates only where its log diverges from the leader’s',
          },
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
