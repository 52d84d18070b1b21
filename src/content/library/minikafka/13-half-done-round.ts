import { defineScenario } from '#lessons/scenario';

/** Based on the recorded run fetch-error-leaves-a-half-done-round, without the command that advances the clock. */
export const scenario = defineScenario({
  id: 'half-done-round',
  number: '6.13',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'One follower’s fetch error blocks replication',
  summary:
    'A follower whose log ends in the middle of a batch aborts every MiniKafka fetch round, so later followers never catch up.',
  level: 'advanced',
  keywords: [
    'replication stuck',
    'under-replicated',
    'INVALID_RECORD',
    'batch boundary',
    'log divergence',
  ],
  modelId: 'minikafka',
  config: {
    brokers: [3, 1, 2, 4],
    minInsyncReplicas: 1,
    replicaLagMaxOffsets: 10_000,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'half done',
  start: {
    label: 'start',
    name: 'Broker 3 is the leader',
    text: 'The partition has four replicas, and broker 3 is the first leader. In a fetch round, the followers fetch one at a time in order of broker ID. The round ends with an ISR refresh.',
  },
  steps: [
    {
      command: { type: 'produce', acks: '1', values: ['old'] },
      beat: {
        label: 'tail',
        name: 'Broker 3 appends “old”',
        text: 'Broker 3 appends “old” at offset 0, as a batch of one record.',
      },
    },
    {
      command: { type: 'promote', broker: 1 },
      beat: {
        label: 'promote',
        name: 'Broker 1 becomes the leader',
        text: 'Broker 1 becomes the leader in epoch 1 with an empty log. Broker 3 still has “old”.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['n1', 'n2'] },
      beat: {
        label: 'batch',
        name: 'A batch of two records',
        text: 'Broker 1 appends a batch of two records and commits it immediately. No other broker is in the ISR. Brokers 1 and 3 now have different records at offset 0, below the high watermark.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'half done',
        name: 'The fetch round aborts',
        text: 'Broker 3’s fetch fails because its log ends in the middle of the leader’s batch. The error aborts the round. Broker 4 never fetches, and broker 2 is caught up but stays out of the ISR because no refresh runs.',
      },
      question: {
        ask: 'A fetch round starts. Brokers 2 and 4 are empty, and broker 3 has one record. What is broker 4’s log end offset afterwards?',
        about: { of: 'logEndOffset', broker: 4 },
        choices: [
          { answer: 0 },
          { answer: 2, ifOnly: 'the round continues after one follower’s fetch fails' },
          { answer: 1, ifOnly: 'batches can be split and each fetch returns one record' },
        ],
      },
    },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'refresh',
        name: 'Broker 2 joins the ISR',
        text: 'A manual ISR refresh adds broker 2. Brokers 3 and 4 are within the lag and time limits, but their logs do not reach the high watermark.',
      },
      question: {
        ask: 'The logs end at offsets 2, 2, 1 and 0, and the high watermark is 2. Which brokers are in the ISR after a refresh?',
        about: { of: 'isr' },
        choices: [
          { answer: [1], ifOnly: 'broker 2 fetched nothing before the round aborted' },
          { answer: [1, 2] },
          { answer: [1, 2, 3, 4], ifOnly: 'low lag and a recent fetch are enough' },
        ],
      },
    },
    {
      command: { type: 'rejoin', broker: 3 },
      beat: {
        label: 'rejoin',
        name: 'Rejoining does not help',
        text: 'The rejoin command does not remove “old” from broker 3’s log. The command truncates only to the high watermark, 2, and this log ends at offset 1.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'stuck',
        name: 'Replication is stuck',
        text: 'The next fetch round fails at broker 3 again. Every later round would fail in the same way, so broker 4 cannot catch up even though it is healthy.',
      },
      question: {
        ask: 'Another fetch round starts. What is the result?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'done', ifOnly: 'the rejoin command has removed “old” from broker 3’s log' },
          { answer: 'INVALID_RECORD' },
        ],
      },
    },
    {
      command: { type: 'restartCluster', how: 'clean' },
      beat: {
        label: 'restart',
        name: 'The high watermark drops',
        text: 'A restart drops the high watermark to 0, the end of the shortest log. Consumers can no longer read committed records, but broker 3 can now be repaired.',
        subject: { topics: ['highWatermark'] },
      },
    },
    {
      command: { type: 'rejoin', broker: 3 },
      beat: {
        label: 'cut',
        name: 'Broker 3 truncates “old”',
        text: 'This time, the rejoin command truncates “old” from broker 3’s log. The record is no longer below the high watermark.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'healed',
        name: 'All four logs match',
        text: 'The fetch round completes, and all four brokers are in the ISR with identical logs. The high watermark is 2 again. Kafka would have detected the divergence from the leader epochs and truncated “old” on the first fetch.',
      },
    },
  ],
  checks: [
    { after: 'promote', expect: { leader: 1, leaderEpoch: 1, isr: [1] } },
    { after: 'batch', expect: { highWatermark: 2, logEndOffset: { 1: 2, 3: 1 } } },
    {
      after: 'half done',
      expect: { outcome: 'INVALID_RECORD', isr: [1], logEndOffset: { 2: 2, 3: 1, 4: 0 } },
    },
    { after: 'refresh', expect: { isr: [1, 2] } },
    { after: 'rejoin', expect: { values: { 3: ['old'] }, isr: [1, 2] } },
    { after: 'stuck', expect: { outcome: 'INVALID_RECORD', logEndOffset: { 4: 0 } } },
    { after: 'restart', expect: { isr: [1, 2], highWatermark: 0 } },
    { after: 'cut', expect: { values: { 3: [] } } },
    {
      after: 'healed',
      expect: { isr: [1, 2, 3, 4], highWatermark: 2, values: { 3: ['n1', 'n2'], 4: ['n1', 'n2'] } },
    },
  ],
  breaks: [
    { invariant: 'logMatching', at: 'batch' },
    { invariant: 'highWatermarkNeverFalls', at: 'restart' },
    { invariant: 'consistentReads', at: 'restart' },
  ],
});
