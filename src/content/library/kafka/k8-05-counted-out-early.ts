import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'counted-out-early',
  number: 'K8.5',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal unsafe commit without the maximal ISR',
  summary:
    'In three commands, a leader commits a record without waiting for a follower that is still in the controller’s ISR.',
  level: 'advanced',
  keywords: [
    'ISR shrink',
    'AlterPartition',
    'maximal ISR',
    'network partition',
    'KIP-497',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-497' }],
  config: olderKafka('maximalIsr', { brokers: [1, 2] }),
  opensAt: 'held',
  start: {
    label: 'start',
    name: 'Without the maximal ISR',
    text: 'In this run, a leader uses a smaller ISR before the controller confirms it. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.5.',
  },
  steps: [
    { command: { type: 'setLink', from: 2, to: 1, state: 'held' } },
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: {
        label: 'held',
        name: 'Broker 2’s fetches are held',
        text: 'The producer sends “a” while messages from broker 2 to the leader are being held. Broker 2 will receive the record, but the leader will not find out.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 45_000 },
      beat: {
        label: 'shrunk',
        name: 'The leader commits too early',
        text: 'After 34 s, the leader proposes the ISR {1} and immediately commits “a”. At that moment, the controller could still elect broker 2, and the leader does not know whether broker 2 has the record.',
        subject: { topics: ['alterPartition', 'isr', 'highWatermark'] },
      },
      question: {
        ask: 'The leader will ask to remove broker 2 from the ISR, and min.insync.replicas is 2. What will the high watermark be?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 0,
            ifOnly:
              'the leader keeps waiting for broker 2 until the controller confirms the change',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'held', expect: { isr: [1, 2], highWatermark: 0 } },
    { after: 'shrunk', expect: { isr: [1], highWatermark: 1 } },
  ],
  breaks: [{ invariant: 'quorumSuperset', at: 'shrunk' }],
});
