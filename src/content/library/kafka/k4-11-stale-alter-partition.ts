import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** The controller checks the leader epoch of an AlterPartition request before it validates the proposed ISR. */
export const scenario = defineScenario({
  id: 'stale-alter-partition',
  number: 'K4.11',
  chapter: 'Leader failover',
  title: 'AlterPartition with a stale leader epoch',
  summary:
    'A deposed leader tries to shrink the ISR, and the controller rejects the request with FENCED_LEADER_EPOCH.',
  level: 'intermediate',
  keywords: [
    'FencedLeaderEpochException',
    'epoch fencing',
    'zombie leader',
    'split brain',
    'network partition',
    'log truncation',
    'KIP-497',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-497' }],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'deposed',
  start: {
    label: 'start',
    name: 'Broker 1 is the leader',
    text: 'Broker 1 is the leader in epoch 0, and all three brokers are in the ISR. Here replica.lag.time.max.ms is 10 s.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers.',
      },
    },
    { command: { type: 'disconnect', node: 1, peer: 2 } },
    { command: { type: 'disconnect', node: 1, peer: 3 } },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'held' } },
    {
      command: { type: 'setLink', from: 'controller', to: 1, state: 'held' },
      beat: {
        label: 'partition',
        name: 'Leader is isolated',
        text: 'A network partition separates broker 1 from its followers. Its messages to and from the controller are held up.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 18_000 },
      beat: {
        label: 'deposed',
        name: 'Broker 1 is deposed',
        text: 'Broker 2 becomes the leader in epoch 1, but broker 1 does not know. Broker 1 has appended “b”, which its followers never fetched, so it sends AlterPartition to remove both of them from the ISR.',
        subject: { topics: ['leaderEpoch', 'alterPartition', 'network'] },
      },
      question: {
        ask: 'Broker 1 keeps running, but the controller will hear nothing from it for 18 s. Which broker will the controller consider the leader by then?',
        about: { of: 'leader' },
        choices: [
          { answer: 1, ifOnly: 'the controller can tell a network partition from a crash' },
          { answer: 2 },
        ],
      },
    },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'rejected',
        name: 'AlterPartition is rejected',
        text: 'The controller rejects broker 1’s AlterPartition request with FENCED_LEADER_EPOCH. The request carries leader epoch 0, but the current epoch is 1. The ISR is still {2, 3}.',
        subject: { topics: ['alterPartition', 'leaderEpoch'], brokers: [1] },
      },
      question: {
        ask: 'Broker 1’s request to shrink the ISR to {1} is about to reach the controller. What will the ISR be afterwards?',
        about: { of: 'isr' },
        choices: [
          { answer: [1], ifOnly: 'the controller does not check the epochs in the request' },
          { answer: [2, 3] },
        ],
      },
    },
    { command: { type: 'reconnect', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'follows',
        name: 'Broker 1 rejoins the ISR',
        text: 'The network is restored, and broker 1 starts following broker 2. Broker 1 truncates “b”, which was never acknowledged, and rejoins the ISR.',
      },
    },
  ],
  checks: [
    {
      after: 'deposed',
      expect: {
        leader: 2,
        leaderEpoch: 1,
        beliefs: { 1: { leader: 1 } },
        inFlight: ['AlterPartition'],
      },
    },
    { after: 'rejected', expect: { isr: [2, 3], beliefs: { 1: { leader: 1 } } } },
    {
      after: 'follows',
      expect: { isr: [1, 2, 3], values: { 1: ['a'] }, promises: { acknowledged: 1, lost: 0 } },
    },
  ],
  breaks: [],
});
