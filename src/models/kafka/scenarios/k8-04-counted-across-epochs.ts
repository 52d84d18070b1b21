import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'counted-across-epochs',
  number: 'K8.4',
  chapter: 'Counterexamples found by random testing',
  title: 'Eight commands: a fetch of another epoch is counted',
  summary: 'A leader that still lives in epoch 0 commits a record by a fetch of epoch 2.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-320' }],
  config: olderKafka('fetchEpochCheck', { brokers: [1, 2] }),
  opensAt: 'nobody',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.4: nobody checks the leader epoch of a fetch. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'crash', node: 2 } },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'held' } },
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        text: 'Broker 2 has restarted and is out of the ISR. Broker 1 froze before “a” reached it, and is fenced. What the controller sends to it is held.',
      },
    },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'counted',
        text: 'Broker 1 is elected for epoch 2 and does not hear of it. It still goes by epoch 0 and the ISR {1, 2}, counts a fetch of epoch 2, and acknowledges “a” while the registered ISR is {1}.',
      },
      question: {
        ask: 'Broker 1 wakes up in epoch 0 and appends “a”. Broker 2 fetches it in epoch 2. What is the high watermark of broker 1 then?',
        about: { of: 'replicaHighWatermark', broker: 1 },
        choices: [
          { answer: 0, ifOnly: 'a leader refused fetches of an epoch that it has not heard of' },
          { answer: 1 },
        ],
      },
    },
  ],
  checks: [
    { after: 'nobody', expect: { leader: null, elr: [1] } },
    {
      after: 'counted',
      expect: {
        leaderEpoch: 2,
        isr: [1],
        highWatermarks: { 1: 1 },
        beliefs: { 1: { isr: [1, 2] } },
      },
    },
  ],
  breaks: [{ invariant: 'countsSameEpochOnly', at: 'counted' }],
});
