import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** It is watched like a video, so it asks nothing, and each caption is one sentence. The last link opens in one direction, or broker 1 would step down before its proposal arrives. */
export const scenario = defineScenario({
  id: 'replication-in-one-minute',
  number: 'K0.1',
  chapter: 'Overview',
  title: 'Kafka replication in one minute',
  summary:
    'A record is fetched and committed, a follower leaves the ISR and rejoins it, and a deposed leader’s proposal is rejected.',
  level: 'beginner',
  keywords: ['introduction', 'basics', 'how replication works'],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-497' }],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Fetch',
    text: 'Followers ask the leader for new records.',
    subject: { topics: ['fetch'] },
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'fetched',
        name: 'Copy',
        text: 'The leader appends “a”, and both followers fetch it.',
        subject: { topics: ['fetchResponse', 'produce'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'committed',
        name: 'Commit',
        text: 'Once every in-sync replica has “a”, the leader advances the high watermark.',
        subject: { topics: ['highWatermark', 'producer'] },
      },
    },
    { command: { type: 'disconnect', node: 3, peer: 1, holds: true } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 6 },
      beat: {
        label: 'waiting',
        name: 'Fault',
        text: 'Broker 3 is disconnected, and “b” waits for the whole in-sync replica set, or ISR.',
        subject: { topics: ['network'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 10_636 },
      beat: {
        label: 'proposed',
        name: 'Lag',
        text: 'Once broker 3 has lagged for over 10 s, the leader proposes a smaller ISR.',
        subject: { topics: ['alterPartition', 'lag'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'shrunk',
        name: 'ISR shrinks',
        text: 'The controller accepts the proposal, and the ISR shrinks.',
        subject: { topics: ['alterPartition', 'isr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 32 },
      beat: {
        label: 'confirmed',
        name: 'Commit of “b”',
        text: 'Once the leader has the response, it commits “b” without broker 3.',
        subject: { topics: ['producer', 'highWatermark', 'alterPartition'] },
      },
    },
    { command: { type: 'reconnect', node: 3, peer: 1 } },
    {
      command: { type: 'advanceClock', ms: 506 },
      beat: {
        label: 'rejoined',
        name: 'ISR expands',
        text: 'Broker 3 catches up, the leader proposes a larger ISR, and the controller accepts.',
        subject: { topics: ['isr', 'alterPartition'] },
      },
    },
    { command: { type: 'disconnect', node: 1, holds: true } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'isolated',
        name: 'Isolation',
        text: 'Now the leader is isolated, and cannot commit “c”.',
        subject: { topics: ['network'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_500 },
      beat: {
        label: 'deposed',
        name: 'Election',
        text: 'After 9 s without broker 1’s heartbeats, the controller elects broker 2 in leader epoch 1.',
        subject: { topics: ['leaderEpoch', 'controller', 'heartbeats'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_956 },
      beat: {
        label: 'stale',
        name: 'Stale proposal',
        text: 'Broker 1 still thinks it leads, and proposes a smaller ISR.',
        subject: { topics: ['alterPartition'], brokers: [1] },
      },
    },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'fenced',
        name: 'Rejection',
        text: 'The link reopens one way, but the controller rejects the proposal, because epoch 0 is stale.',
        subject: { topics: ['alterPartition', 'leaderEpoch'], brokers: [1] },
      },
    },
  ],
  conclusion: {
    takeaway:
      'A record is committed only after the whole ISR has it. Only the controller changes the ISR, and it rejects a stale leader epoch.',
    related: [],
  },
  checks: [
    { after: 'fetched', expect: { logEndOffset: { 1: 1, 2: 1, 3: 1 }, highWatermark: 0 } },
    { after: 'committed', expect: { highWatermark: 1, promises: { acknowledged: 1 } } },
    { after: 'proposed', expect: { isr: [1, 2, 3], inFlight: ['AlterPartition'] } },
    { after: 'shrunk', expect: { isr: [1, 2], highWatermark: 1 } },
    { after: 'confirmed', expect: { highWatermark: 2, logEndOffset: { 3: 1 } } },
    { after: 'rejoined', expect: { isr: [1, 2, 3], beliefs: { 1: { isr: [1, 2, 3] } } } },
    { after: 'deposed', expect: { leader: 2, leaderEpoch: 1, beliefs: { 1: { leader: 1 } } } },
    { after: 'stale', expect: { inFlight: ['AlterPartition'] } },
    {
      after: 'fenced',
      expect: { isr: [2, 3], highWatermarks: { 1: 2 }, inFlight: ['AlterPartitionReply'] },
    },
  ],
  breaks: [],
});
