import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'slower-than-a-restart',
  number: 'K8.7',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal case of a fetch with a stale broker epoch',
  summary:
    'In six commands, a fetch sent before a crash brings a broker with an empty log back into the ISR.',
  level: 'advanced',
  keywords: [
    'stale broker epoch',
    'delayed fetch',
    'disk loss',
    'ISR expansion',
    'KIP-903',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-903' }],
  internals: ['brokerEpochs'],
  config: olderKafka('brokerEpochCheck', { brokers: [1, 2] }),
  opensAt: 'slow',
  start: {
    label: 'start',
    name: 'Without KIP-903',
    text: 'In this run, broker epochs are not checked, so fetches from before a restart still count. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.7.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'open', delayMs: 18_000 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'slow',
        name: 'A fetch is delayed',
        text: 'Broker 2 has “a”, but its next fetch takes 18 s to reach the leader. Until that fetch arrives, the leader cannot commit the record.',
        subject: { topics: ['fetch', 'network'] },
      },
    },
    { command: { type: 'crash', node: 2, keep: 0 } },
    {
      command: { type: 'start', node: 2 },
      beat: {
        label: 'power cut',
        name: 'Broker 2 loses its log',
        text: 'Broker 2 crashes and restarts with an empty log. The fetch that it sent before the crash is still in flight.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 20_000 },
      beat: {
        label: 'admitted',
        name: 'An empty broker joins',
        text: 'The old fetch arrives, and the leader adds the empty broker 2 to the ISR. The leader then acknowledges “a” with acks=all, although it has the only copy.',
        subject: { topics: ['isr', 'produce'] },
      },
      question: {
        ask: 'Broker 2 will leave the ISR and register again with an empty log. Then its old fetch arrives. What will the high watermark be?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 0,
            ifOnly: 'the leader notices that the fetch came from a previous broker epoch',
          },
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
