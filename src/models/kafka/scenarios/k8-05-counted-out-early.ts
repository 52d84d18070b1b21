import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'counted-out-early',
  number: 'K8.5',
  chapter: 'Counterexamples found by random testing',
  title: 'Three commands: a follower is counted out too early',
  summary: 'A leader commits without a follower that the controller still has in the ISR.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-497' }],
  config: olderKafka('maximalIsr', { brokers: [1, 2] }),
  opensAt: 'held',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.5: a leader that asks for a smaller ISR counts with it at once. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'setLink', from: 2, to: 1, state: 'held' } },
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: {
        label: 'held',
        text: 'What broker 2 sends to leader 1 is held, and “a” is on its way. The leader will not learn that broker 2 gets it.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 45_000 },
      beat: {
        label: 'shrunk',
        text: 'After 34 s the leader asks for the ISR {1} and commits “a” at once. At that moment the controller could still elect broker 2, and the leader does not know what that one has.',
      },
      question: {
        ask: 'The leader gives up on broker 2, and min.insync.replicas is 2. What is the high watermark then?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 0,
            ifOnly: 'the leader counted with broker 2 until the controller has answered',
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
