import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'committed-alone',
  number: 'K8.8',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal commit below min.insync.replicas',
  summary:
    'In three commands, the only follower pauses and the high watermark advances without it.',
  level: 'advanced',
  keywords: [
    'under min ISR',
    'single copy',
    'ELR',
    'GC pause',
    'KAFKA-15583',
    'KIP-966',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-15583' }],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('strictMinIsr', { brokers: [1, 2] }),
  opensAt: 'frozen',
  start: {
    label: 'start',
    name: 'Without the KAFKA-15583 fix',
    text: 'In this run, the high watermark can advance while the ISR is below min.insync.replicas. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.8.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'pause', node: 2 },
      beat: {
        label: 'frozen',
        name: 'Broker 2 pauses',
        text: 'Broker 2 pauses while “a” is on its way to the leader.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'committed',
        name: 'The leader commits alone',
        text: 'The controller fences broker 2, and the leader commits “a” on its own. Consumers can now read a record that broker 2 does not have, even though broker 2 is in the ELR and could be elected.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
      question: {
        ask: 'Broker 2 will leave the ISR, and min.insync.replicas is 2. What will the high watermark be?',
        about: { of: 'highWatermark' },
        choices: [
          {
            answer: 0,
            ifOnly: 'the high watermark cannot advance while the ISR is below min.insync.replicas',
          },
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
