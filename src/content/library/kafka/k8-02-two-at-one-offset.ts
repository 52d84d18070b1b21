import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'two-at-one-offset',
  number: 'K8.2',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal log divergence without KIP-279',
  summary:
    'In nine commands, two brokers pause in turn and end up in the same ISR with different records at one offset.',
  level: 'advanced',
  keywords: [
    'log divergence',
    'OffsetForLeaderEpoch',
    'GC pause',
    'inconsistent replicas',
    'KIP-279',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-279' }],
  internals: ['epochCache'],
  config: olderKafka('epochInReply', { brokers: [1, 2] }),
  opensAt: 'first pause',
  start: {
    label: 'start',
    name: 'Without KIP-279',
    text: 'In this run, a leader reports an epoch’s end offset without saying which epoch it means. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'pause', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'first pause',
        name: 'Broker 1 pauses',
        text: 'Broker 1 pauses before it can process “a”. Broker 2 becomes the leader in epoch 1.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'second pause',
        name: 'Broker 2 pauses',
        text: 'Broker 2 pauses before it can process “b”. Broker 1 resumes, appends “a” in epoch 0, and then becomes the leader in epoch 2.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'different',
        name: 'The logs diverge',
        text: 'The two in-sync replicas now have different records at offset 0. Broker 2 appended “b” in epoch 1, which broker 1 never saw. Broker 1’s next epoch starts at offset 1, so broker 2 truncated nothing.',
        subject: { topics: ['isr', 'truncation'] },
      },
      question: {
        ask: 'Broker 2 resumes, appends “b” and then follows broker 1. What ends up in broker 2’s log?',
        about: { of: 'values', broker: 2 },
        choices: [
          {
            answer: ['a'],
            ifOnly: 'the leader’s response names epoch 0, for which broker 2 has no records',
          },
          { answer: ['b'] },
        ],
      },
    },
  ],
  checks: [
    { after: 'first pause', expect: { leader: 2, leaderEpoch: 1 } },
    { after: 'second pause', expect: { leader: 1, leaderEpoch: 2, values: { 1: ['a'], 2: [] } } },
    {
      after: 'different',
      expect: { isr: [1, 2], highWatermark: 1, values: { 1: ['a'], 2: ['b'] } },
    },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'different' },
    { invariant: 'consistentRead', at: 'different' },
    { invariant: 'logMatching', at: 'different' },
  ],
});
