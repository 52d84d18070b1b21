import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'two-at-one-offset',
  number: 'K8.2',
  chapter: 'Counterexamples found by random testing',
  title: 'Nine commands: two records at one offset',
  summary: 'Two brokers freeze in turn, and end in one ISR with different records.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-279' }],
  internals: ['epochCache'],
  config: olderKafka('epochInReply', { brokers: [1, 2] }),
  opensAt: 'first pause',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.2: a leader says where an epoch ended, but not which epoch it means. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'pause', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'first pause',
        text: 'Broker 1 froze before “a” reached it. Broker 2 leads in epoch 1.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'second pause',
        text: 'Broker 2 froze before “b” reached it. Broker 1 woke up, appended “a” in epoch 0, and now leads in epoch 2.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'different',
        text: 'Broker 2 appends “b” in epoch 1 and then follows. Leader 1 never had epoch 1, but its next epoch starts at offset 1, so nothing is cut. Below the high watermark one has “a” and the other “b”.',
      },
      question: {
        ask: 'Broker 2 wakes up, appends “b” and then follows broker 1. What does its log hold in the end?',
        about: { of: 'values', broker: 2 },
        choices: [
          {
            answer: ['a'],
            ifOnly: 'the leader said that it means epoch 0, which broker 2 has no record of',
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
