import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'committed-alone',
  number: 'K8.8',
  chapter: 'Counterexamples found by random testing',
  title: 'Three commands: the leader commits alone',
  summary: 'The only follower freezes, and the high watermark moves without it.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-15583' }],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('strictMinIsr', { brokers: [1, 2] }),
  opensAt: 'frozen',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.8: the high watermark moves also while the ISR is below min.insync.replicas. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'pause', node: 2 },
      beat: { label: 'frozen', text: '“a” is on its way to leader 1, and broker 2 freezes.' },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'committed',
        text: 'Broker 2 is fenced, and the leader commits “a” alone. Consumers can read a record that broker 2 lacks, although that one is in the ELR and may be elected.',
      },
      question: {
        ask: 'Broker 2 leaves the ISR, and min.insync.replicas is 2. What is the high watermark then?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 0, ifOnly: 'the high watermark stood still while the ISR is too small' },
          { answer: 1 },
        ],
      },
    },
  ],
  checks: [
    { after: 'frozen', expect: { isr: [1, 2] } },
    { after: 'committed', expect: { isr: [1], elr: [2], highWatermark: 1, values: { 2: [] } } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'committed' },
    { invariant: 'highWatermarkNeedsMinIsr', at: 'committed' },
  ],
});
