import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'slower-than-a-restart',
  number: 'K8.7',
  chapter: 'Counterexamples found by random testing',
  title: 'Six commands: a fetch that is slower than a restart',
  summary: 'A fetch from before a crash speaks for a log that is gone.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-903' }],
  internals: ['brokerEpochs'],
  config: olderKafka('brokerEpochCheck', { brokers: [1, 2] }),
  opensAt: 'slow',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.7: nobody compares broker epochs, which tell one start of a broker from the next. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'open', delayMs: 18_000 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'slow',
        text: 'Broker 2 has “a”. The fetch that says so takes 18 s to leader 1.',
      },
    },
    { command: { type: 'crash', node: 2, keep: 0 } },
    {
      command: { type: 'start', node: 2 },
      beat: {
        label: 'power cut',
        text: 'Broker 2 crashes, loses its log and starts again. Its old fetch is still on the way.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 20_000 },
      beat: {
        label: 'admitted',
        text: 'The old fetch arrives and brings the empty broker 2 back into the ISR. “a” is acknowledged with acks=all, and only the leader has it.',
      },
      question: {
        ask: 'Broker 2 will leave the ISR and register again with an empty log. Then its old fetch arrives. What will the high watermark be?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          { answer: 0, ifOnly: 'the leader saw that the fetch came from a previous broker epoch' },
        ],
      },
    },
  ],
  checks: [
    { after: 'slow', expect: { highWatermark: 0, values: { 2: ['a'] } } },
    { after: 'power cut', expect: { values: { 2: [] }, inFlight: ['Fetch'] } },
    { after: 'admitted', expect: { isr: [1, 2], highWatermark: 1, values: { 2: [] } } },
  ],
  breaks: [{ invariant: 'isrHoldsCommitted', at: 'admitted' }],
});
