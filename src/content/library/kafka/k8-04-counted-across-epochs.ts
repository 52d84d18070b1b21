import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'counted-across-epochs',
  number: 'K8.4',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal cross-epoch commit without KIP-320',
  summary:
    'In eight commands, a leader that is still in epoch 0 commits a record based on a fetch from epoch 2.',
  level: 'advanced',
  keywords: [
    'stale leader',
    'fetch fencing',
    'UNKNOWN_LEADER_EPOCH',
    'GC pause',
    'KIP-320',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-320' }],
  config: olderKafka('fetchEpochCheck', { brokers: [1, 2] }),
  opensAt: 'nobody',
  start: {
    label: 'start',
    name: 'Without KIP-320',
    text: 'In this run, leaders do not check the leader epoch of a fetch. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.4.',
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
        name: 'The partition has no leader',
        text: 'Broker 1 pauses before it can process “a”, and the controller fences it. Broker 2 has restarted and left the ISR, so there is no leader. Messages from the controller to broker 1 are being held.',
      },
    },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'counted',
        name: 'A stale leader commits “a”',
        text: 'Broker 1, still in epoch 0, acknowledges “a” based on a fetch from epoch 2. Broker 1 does not know that it was re-elected. It still uses the ISR {1, 2}, while the controller’s ISR is {1}.',
        subject: { topics: ['produce', 'fetch', 'leaderEpoch'] },
      },
      question: {
        ask: 'Broker 1 resumes in epoch 0 and appends “a”. Broker 2 fetches the record in epoch 2. What is broker 1’s high watermark afterwards?',
        about: { of: 'replicaHighWatermark', broker: 1 },
        choices: [
          { answer: 0, ifOnly: 'a leader rejects fetches with an epoch newer than its own' },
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
