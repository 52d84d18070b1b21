import { defineScenario } from '#lessons/scenario';

/** Based on the recorded run restart-moves-high-watermark-backwards. */
export const scenario = defineScenario({
  id: 'restart-lowers-hw',
  number: '6.9',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'A restart moves MiniKafka’s high watermark back',
  summary:
    'MiniKafka does not save the high watermark. After a restart, committed records can be temporarily unreadable.',
  level: 'intermediate',
  keywords: [
    'high watermark regression',
    'checkpoint',
    'empty read',
    'records disappear',
    'non-monotonic reads',
  ],
  modelId: 'minikafka',
  internals: ['savedState'],
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 1,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'restart',
  start: {
    label: 'start',
    name: 'Two empty replicas',
    text: 'MiniKafka’s high watermark never decreases while the cluster is running. A restart is different, because MiniKafka has to recompute the high watermark from the logs.',
  },
  steps: [
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'shrink',
        name: 'The leader commits alone',
        text: 'Broker 2 falls two records behind and leaves the ISR. The leader commits both records on its own, and the high watermark advances to 2.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'A consumer reads both',
        text: 'A consumer reads “a” and “b” and may already be acting on them.',
      },
    },
    {
      command: { type: 'restartCluster', how: 'clean' },
      beat: {
        label: 'restart',
        name: 'The high watermark drops',
        text: 'The cluster restarts, and the high watermark drops to 0. MiniKafka recomputes it from the shortest log of any replica, even one outside the ISR. Kafka saves the high watermark in a checkpoint file.',
        subject: { topics: ['highWatermark'] },
      },
      question: {
        ask: 'The logs end at offsets 2 and 0. What is the high watermark after the cluster restarts?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 0 },
          { answer: 2, ifOnly: 'the high watermark is saved, or computed from the ISR only' },
        ],
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'hidden',
        name: 'The records are hidden',
        text: 'The same consumer reads again and gets nothing. Both records are still in the leader’s log, but they are no longer below the high watermark.',
      },
      question: {
        ask: 'The consumer reads from offset 0 again. Which records does it get?',
        about: { of: 'readValues' },
        choices: [
          { answer: [] },
          { answer: ['a', 'b'], ifOnly: 'consumers can read up to the end of the leader’s log' },
        ],
      },
    },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'refresh',
        name: 'The high watermark recovers',
        text: 'An ISR refresh moves the high watermark back up to 2. Broker 2 is still too far behind to join, so only the leader’s log counts.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'visible',
        name: 'The records are visible',
        text: 'The consumer can read both records again. From its point of view, they disappeared and then came back.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'level',
        name: 'Broker 2 catches up',
        text: 'Broker 2 catches up, and both logs end at offset 2.',
        subject: { topics: ['fetchResponse', 'logEndOffset'] },
      },
    },
    {
      command: { type: 'restartCluster', how: 'crash' },
      beat: {
        label: 'harmless',
        name: 'A harmless restart',
        text: 'The cluster crashes and restarts, but this time the high watermark stays at 2. A restart lowers the high watermark only if a replica is missing committed records. Scenario 6.12 shows how that can lose data.',
        subject: { topics: ['highWatermark'] },
      },
      question: {
        ask: 'Both logs now end at offset 2. What is the high watermark after a crash and restart?',
        about: { of: 'highWatermark' },
        choices: [
          {
            answer: 0,
            ifOnly: 'a restart always resets the high watermark to the start of the log',
          },
          { answer: 2 },
        ],
      },
    },
  ],
  checks: [
    { after: 'shrink', expect: { isr: [1], highWatermark: 2 } },
    { after: 'read', expect: { readValues: ['a', 'b'] } },
    { after: 'restart', expect: { isr: [1], highWatermark: 0, values: { 1: ['a', 'b'] } } },
    { after: 'hidden', expect: { readValues: [] } },
    { after: 'refresh', expect: { isr: [1], highWatermark: 2 } },
    { after: 'visible', expect: { readValues: ['a', 'b'] } },
    { after: 'level', expect: { isr: [1, 2], logEndOffset: { 1: 2, 2: 2 } } },
    { after: 'harmless', expect: { isr: [1, 2], highWatermark: 2 } },
  ],
  breaks: [
    { invariant: 'highWatermarkNeverFalls', at: 'restart' },
    { invariant: 'consistentReads', at: 'restart' },
  ],
});
