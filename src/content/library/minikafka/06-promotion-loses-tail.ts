import { defineScenario } from '#lessons/scenario';

/** Based on the recorded runs previous-chapter-safe-prefix-and-lost-tail and lab-acked-leader-only-write-is-lost. */
export const scenario = defineScenario({
  id: 'promotion-loses-tail',
  number: '6.6',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'An acks=1 record is lost when the leader changes',
  summary:
    'A record that only the leader stored is acknowledged, then lost when another broker is promoted.',
  level: 'beginner',
  keywords: ['data loss', 'failover', 'log truncation', 'promotion', 'offset reuse'],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 1,
    replicaLagMaxOffsets: 10_000,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'promote',
  start: {
    label: 'start',
    name: 'Two replicas are in sync',
    text: 'This scenario follows one acks=all record and one acks=1 record through a leader change. The lag limit is high, so broker 2 stays in the ISR even when it is behind.',
  },
  steps: [
    {
      command: { type: 'produce', acks: 'all', values: ['safe'] },
      beat: {
        label: 'safe',
        name: '“safe” waits for broker 2',
        text: 'The producer sends “safe” with acks=all, and the request waits for broker 2. The request needs every in-sync replica, even though min.insync.replicas is only 1.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'answer',
        name: '“safe” is acknowledged',
        text: 'Broker 2 fetches “safe”, and the leader acknowledges it at offset 0. The high watermark advances to 1.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['paid'] },
      beat: {
        label: 'paid',
        name: '“paid” is acknowledged',
        text: 'The leader acknowledges “paid” right after appending it, because this write uses acks=1. The response looks the same to the producer, but the record is uncommitted and exists on only one broker.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'Only “safe” is readable',
        text: 'A consumer can read “safe” but not “paid”. An acks=1 acknowledgement does not mean that the record is committed.',
      },
      question: {
        ask: 'Both records have been acknowledged. Which of them can a consumer read?',
        about: { of: 'readValues' },
        choices: [
          { answer: ['safe'] },
          {
            answer: ['safe', 'paid'],
            ifOnly: 'broker 2 has fetched “paid” or has left the ISR',
          },
        ],
      },
    },
    {
      command: { type: 'promote', broker: 2 },
      beat: {
        label: 'promote',
        name: 'Broker 2 becomes the leader',
        text: 'Broker 2 becomes the leader without “paid”, so that record is lost. The producer already has its acknowledgement and is never notified of the loss.',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
      question: {
        ask: 'Broker 2 is about to be promoted. What is broker 1’s log end offset right after the promotion?',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          {
            answer: 1,
            ifOnly: 'a promotion also truncates the followers’ logs',
          },
          { answer: 2 },
        ],
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'gone',
        name: 'Consumers never see “paid”',
        text: 'A consumer reads from the new leader and gets only “safe”. Broker 1 still has “paid” on disk, but consumers read only from the leader.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'cut',
        name: 'Broker 1 truncates “paid”',
        text: 'Broker 1 truncates its log to the high watermark, deleting the last copy of “paid”. MiniKafka does this when a follower’s log is longer than the leader’s. Kafka finds the same offset by comparing leader epochs.',
      },
      question: {
        ask: 'Broker 1 fetches from the new leader. What is broker 1’s log end offset afterwards?',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'broker 1’s log is no longer than the leader’s',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['next'] },
      beat: {
        label: 'reuse',
        name: 'Offset 1 is reused',
        text: 'The new leader assigns offset 1 to a different record. An application that saved offset 1 as the position of “paid” now points to “next”.',
        subject: { topics: ['produce', 'truncation'] },
      },
    },
  ],
  checks: [
    { after: 'safe', expect: { outcome: 'waiting', highWatermark: 0 } },
    { after: 'answer', expect: { highWatermark: 1, promises: { acknowledged: 1 } } },
    { after: 'paid', expect: { outcome: 'acknowledged', highWatermark: 1, isr: [1, 2] } },
    { after: 'read', expect: { readValues: ['safe'] } },
    {
      after: 'promote',
      expect: { leader: 2, leaderEpoch: 1, isr: [2], promises: { lost: 1, acknowledged: 1 } },
    },
    { after: 'gone', expect: { readValues: ['safe'], values: { 1: ['safe', 'paid'] } } },
    { after: 'cut', expect: { isr: [1, 2], values: { 1: ['safe'], 2: ['safe'] } } },
    { after: 'reuse', expect: { outcome: 'waiting', logEndOffset: { 2: 2 } } },
  ],
  breaks: [],
});
