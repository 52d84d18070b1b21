import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'last-and-empty',
  number: 'K8.10',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal data loss without eligible leader replicas',
  summary:
    'In six commands, the last ISR member loses its log and is still the only broker that can be elected.',
  level: 'advanced',
  keywords: ['data loss', 'last replica standing', 'disk loss', 'ELR', 'KIP-966', 'random testing'],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-966' }],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('eligibleLeaderReplicas', { brokers: [1, 2] }),
  opensAt: 'committed',
  start: {
    label: 'start',
    name: 'Without KIP-966',
    text: 'In this run, there are no eligible leader replicas, and the ISR never becomes empty. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.10.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'committed',
        name: '“a” is acknowledged',
        text: 'Both brokers have “a”, and the leader has acknowledged it.',
      },
    },
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'crash', node: 2, keep: 0 } },
    {
      command: { type: 'start', node: 2 },
      beat: {
        label: 'both fail',
        name: 'Both brokers fail',
        text: 'The leader pauses, and broker 2 crashes and restarts with an empty log.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        name: 'An empty broker is elected',
        text: 'Broker 2 becomes the leader with an empty log, and “a” is lost. Broker 1 still has the record, but it was fenced first, which left broker 2 as the last ISR member.',
      },
      question: {
        ask: 'The controller will fence broker 1 and then broker 2. Broker 2 comes back empty. Which broker becomes the leader?',
        about: { of: 'leader' },
        choices: [
          {
            answer: 'none',
            ifOnly: 'the controller keeps broker 1 as an eligible leader replica and waits for it',
          },
          { answer: 2 },
        ],
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermark: 1 } },
    { after: 'both fail', expect: { values: { 1: ['a'], 2: [] } } },
    { after: 'lost', expect: { leader: 2, isr: [2], values: { 1: ['a'], 2: [] } } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'lost' },
    { invariant: 'noCommittedLoss', at: 'lost' },
    { invariant: 'ackedAllDurable', at: 'lost' },
  ],
});
