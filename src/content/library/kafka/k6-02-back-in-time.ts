import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The failure of K6.1, but a follower returns before the request times out. The session timeout is
 * long, so the leader shrinks the ISR before the controller fences anyone. Rules PR-7, PR-8, HW-1,
 * HW-6, ST-3, LR-3.
 */
export const scenario = defineScenario({
  id: 'back-in-time',
  number: 'K6.2',
  chapter: 'Producer guarantees',
  title: 'A pending acks=all write succeeds when the ISR recovers',
  summary:
    'The ISR falls below min.insync.replicas during an acks=all write. A follower rejoins before the timeout, and the write succeeds.',
  level: 'intermediate',
  keywords: [
    'produce latency',
    'GC pause',
    'ISR shrink',
    'ISR expansion',
    'maximal ISR',
    'AlterPartition',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'request.timeout.ms',
    'KIP-497',
    'KAFKA-15583',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/inflight-below-min-recovers' },
    { of: 'proposal', id: 'KAFKA-15583' },
    { of: 'proposal', id: 'KIP-497' },
  ],
  config: kafkaCluster({
    lagMs: 3_000,
    kafka: { brokerSessionTimeoutMs: 30_000, brokerHeartbeatIntervalMs: 1_000 },
  }),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. As in K6.1, the leader removes a follower that has lagged for more than 3 s.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'pause', node: 2 } },
    {
      command: { type: 'pause', node: 3 },
      beat: {
        label: 'frozen',
        name: 'Both followers freeze',
        text: 'Both followers freeze after “a” is committed. The ISR is still {1, 2, 3}.',
      },
    },
    { command: { type: 'advanceClock', ms: 700 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'], timeoutMs: 25_000 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all. Its request.timeout.ms is 25 s.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'waits',
        name: '“b” is appended',
        text: 'The leader appends “b” at offset 1. The producer waits for the high watermark to reach 2.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_601 },
      beat: {
        label: 'shrunk',
        name: 'The ISR shrinks to {1}',
        text: 'The leader removes both followers, and the ISR falls below min.insync.replicas. The high watermark stays at 1, and the producer keeps waiting.',
        subject: { topics: ['isr', 'minIsr'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'refused',
        name: 'A new write is rejected',
        text: 'The leader rejects a new write, “c”, with NOT_ENOUGH_REPLICAS. It checks the ISR size before appending. Record “b” passed that check while the ISR still had three members.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 7 },
      beat: {
        label: 'asked',
        name: 'Broker 2 catches up',
        text: 'Broker 2 resumes, and the leader asks the controller to add it to the ISR. Both brokers now have “b”, but the high watermark stays at 1. Broker 2 does not count toward min.insync.replicas until the leader receives the controller’s confirmation.',
        subject: { topics: ['alterPartition', 'isr'] },
      },
      question: {
        ask: 'Broker 2 is about to fetch “b”, and the leader will propose the ISR {1, 2}. What will the high watermark be before the controller responds?',
        corrects: 'M24',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'a proposed ISR member already counts toward min.insync.replicas',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 28 },
      beat: {
        label: 'granted',
        name: '“b” is committed',
        text: 'The controller confirms the ISR {1, 2}, and “b” is committed. The ISR satisfies min.insync.replicas again, so the leader advances the high watermark to 2 and sends the acknowledgement.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
      question: {
        ask: 'The ISR was below min.insync.replicas while “b” was pending, and now the controller confirms {1, 2}. What response will the leader send to the producer?',
        corrects: 'M09',
        about: { of: 'reply' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
            ifOnly:
              'the ISR has to satisfy min.insync.replicas for the whole time that a request is pending',
          },
          {
            answer: 'none',
            ifOnly: 'acks=all also waits for broker 3, which is outside the ISR',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'answered',
        name: 'The write succeeds',
        text: 'The producer receives a successful response for “b” after 2.7 s. Nothing in the response shows that the ISR was too small in the meantime.',
      },
    },
    { command: { type: 'resume', node: 3 } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “a” and “b”',
        text: 'Broker 3 rejoins the ISR, and a consumer reads “a” and “b”. Record “c” was never written, so its producer has to retry.',
      },
    },
  ],
  checks: [
    { after: 'shrunk', expect: { isr: [1], elr: [2, 3], highWatermark: 1 } },
    { after: 'refused', expect: { logEndOffset: { 1: 2 }, requests: { 'send b': 'pending' } } },
    {
      after: 'asked',
      expect: {
        isr: [1, 2],
        maximalIsr: [1, 2],
        beliefs: { 1: { isr: [1] } },
        logEndOffset: { 1: 2, 2: 2, 3: 1 },
        highWatermark: 1,
      },
    },
    { after: 'granted', expect: { isr: [1, 2], maximalIsr: null, highWatermark: 2 } },
    {
      after: 'answered',
      expect: { requests: { 'send b': 'acknowledged' }, offsets: { 'send b': 1 } },
    },
    { after: 'read', expect: { isr: [1, 2, 3], readValues: ['a', 'b'], logEndOffset: { 3: 2 } } },
  ],
  breaks: [],
});
