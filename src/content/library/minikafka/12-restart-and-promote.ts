import { defineScenario } from '#lessons/scenario';

/**
 * Based on the recorded runs restart-then-promote-loses-acknowledged-records and
 * promote-discards-data-on-all-isr-replicas-after-restart. The first fetch round includes only broker 2.
 */
export const scenario = defineScenario({
  id: 'restart-and-promote',
  number: '6.12',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'A restart and a promotion in MiniKafka',
  summary:
    'A restart lowers MiniKafka’s high watermark, and the next leader truncates a committed record that the whole ISR had.',
  level: 'advanced',
  keywords: ['data loss', 'leader truncation', 'high watermark regression', 'acks=all', 'failover'],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2, 3],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'promote',
  start: {
    label: 'start',
    name: 'Three replicas are in sync',
    text: 'Your payment is committed on two brokers, and now you must restart and change the leader. At first, all three replicas are in sync. Keep an eye on the high watermark.',
  },
  steps: [
    {
      command: { type: 'removeFromIsr', broker: 3 },
      beat: {
        label: 'outside',
        name: 'Broker 3 leaves the ISR',
        text: 'Broker 3 is removed from the ISR, as if it had a slow disk. Brokers 1 and 2 are still enough for acks=all.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['paid'] },
      beat: {
        label: 'send',
        name: '“paid” waits for broker 2',
        text: 'The leader appends “paid” with acks=all and waits for broker 2. The request captures the ISR {1, 2}. Kafka waits for the high watermark instead.',
      },
    },
    {
      command: { type: 'fetchFollowers', only: [2] },
      beat: {
        label: 'answer',
        name: '“paid” is acknowledged',
        text: 'Broker 2 fetches “paid”, and the leader acknowledges the write. The record has two copies, and the high watermark advances to 1. Broker 3 is still behind and stays out of the ISR.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'A consumer reads “paid”',
        text: 'A consumer reads “paid”, which is now both committed and acknowledged.',
      },
    },
    {
      command: { type: 'restartCluster', how: 'clean' },
      beat: {
        label: 'restart',
        name: 'The high watermark drops',
        text: 'The cluster restarts, and the high watermark drops to 0. MiniKafka recomputes it from the shortest log, and broker 3’s log is empty. Kafka reads the high watermark back from disk.',
        subject: { topics: ['highWatermark'] },
      },
      question: {
        ask: 'The three logs end at offsets 1, 1 and 0. Which brokers are in the ISR after the cluster restarts?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'a restart puts every replica in the ISR, even one that is behind',
          },
          { answer: [1], ifOnly: 'followers have to fetch before they can join the ISR' },
        ],
      },
    },
    {
      command: { type: 'promote', broker: 2 },
      beat: {
        label: 'promote',
        name: 'The new leader truncates',
        text: 'Broker 2 is promoted and truncates its own log to the high watermark, deleting “paid”. Kafka does the opposite: the new leader keeps its whole log, and the followers adjust theirs to match.',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
      question: {
        ask: 'Broker 2 has “paid” and is promoted while the high watermark is 0. What is its log end offset afterwards?',
        about: { of: 'logEndOffset', broker: 2 },
        choices: [
          { answer: 0 },
          { answer: 1, ifOnly: 'a new leader keeps its whole log, as it does in Kafka' },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'cut',
        name: 'The last copy is deleted',
        text: 'Broker 1 also truncates its log, which is now longer than the leader’s. Every ISR member had “paid”, and now no broker does. Kafka’s followers truncate by leader epoch, not to the high watermark.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'empty',
        name: 'The log is empty',
        text: 'A consumer now finds an empty log. The write used acks=all, the shutdown was clean, and the new leader came from the ISR. MiniKafka still lost a committed record.',
      },
      question: {
        ask: 'A consumer reads from offset 0. Which records does it get?',
        about: { of: 'readValues' },
        choices: [
          { answer: [] },
          {
            answer: ['paid'],
            ifOnly: 'an ISR refresh raised the high watermark before the promotion',
          },
        ],
      },
    },
  ],
  conclusion: {
    takeaway:
      'MiniKafka’s new leader truncates its log to the high watermark, which can lose committed records. Kafka’s keeps its whole log, and the followers match it by leader epoch.',
    related: ['same-length', 'log-truncation'],
  },
  checks: [
    { after: 'outside', expect: { isr: [1, 2] } },
    { after: 'send', expect: { outcome: 'waiting' } },
    {
      after: 'answer',
      expect: { highWatermark: 1, isr: [1, 2], promises: { acknowledged: 1, pending: 0 } },
    },
    { after: 'read', expect: { readValues: ['paid'] } },
    { after: 'restart', expect: { isr: [1, 2], highWatermark: 0, logEndOffset: { 1: 1, 2: 1 } } },
    { after: 'promote', expect: { leader: 2, isr: [2], values: { 2: [] }, promises: { lost: 1 } } },
    { after: 'cut', expect: { values: { 1: [], 2: [], 3: [] }, isr: [1, 2, 3] } },
    { after: 'empty', expect: { readValues: [] } },
  ],
  breaks: [
    { invariant: 'highWatermarkNeverFalls', at: 'restart' },
    { invariant: 'consistentReads', at: 'restart' },
    { invariant: 'leaderNeverTruncates', at: 'promote' },
    { invariant: 'noAcknowledgedRecordLost', at: 'promote' },
  ],
});
