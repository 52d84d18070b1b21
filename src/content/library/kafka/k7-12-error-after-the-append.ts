import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The failure of K6.1 before KAFKA-15583, recorded on Kafka 3.6.2, 1.1.1 and 0.10.2.2. Rules PR-8,
 * PR-9.
 */
export const scenario = defineScenario({
  id: 'error-after-the-append',
  number: 'K7.12',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND for a committed record',
  summary:
    'Before Kafka 3.7, an ISR shrink could commit a pending record and fail its request. Consumers read the record, and a retry duplicates it.',
  level: 'advanced',
  keywords: [
    'duplicates',
    'retries',
    'NotEnoughReplicasAfterAppendException',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'min.insync.replicas',
    'KAFKA-15583',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'An error after the append causes duplicates',
      href: 'https://kafka-options-explorer.conduktor.io/exception/NotEnoughReplicasAfterAppendException/',
    },
    { of: 'recording', run: 'generations/3.6.2/inflight-below-min-timeout' },
    { of: 'proposal', id: 'KAFKA-15583' },
  ],
  covers: ['error after the append'],
  config: olderKafka('strictMinIsr', {
    lagMs: 3_000,
    kafka: { brokerSessionTimeoutMs: 30_000, brokerHeartbeatIntervalMs: 1_000 },
  }),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Committing before Kafka 3.7',
    text: 'Before Kafka 3.7, the high watermark could advance while the ISR was below min.insync.replicas. This scenario simulates Kafka 4.4 without the fix and repeats the failure from K6.1.',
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
        text: 'Both followers freeze after “a” is committed.',
      },
    },
    { command: { type: 'advanceClock', ms: 700 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'], timeoutMs: 12_000 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'waits',
        name: '“b” is appended',
        text: 'The leader appends “b” at offset 1, because the ISR still has three members. The producer waits for the followers to replicate it.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_599 },
      beat: {
        label: 'committed',
        name: 'The leader commits alone',
        text: 'The ISR shrinks to {1}, and the leader commits “b” on its own. The high watermark advances to 2. The leader then finds that the ISR is below min.insync.replicas and sends the producer an error.',
        subject: { topics: ['isr', 'minIsr', 'highWatermark'] },
      },
      question: {
        ask: 'The ISR is about to shrink to {1}, and min.insync.replicas is 2. Under the rule from before Kafka 3.7, what response will the leader send for “b”?',
        corrects: 'M09',
        about: { of: 'reply' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND' },
          {
            answer: 'none',
            ifOnly:
              'the high watermark stops advancing and the request keeps waiting, as in Kafka 3.7 and later',
          },
          { answer: 'acknowledged', ifOnly: 'the response depends only on the high watermark' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'error 20',
        name: 'The producer gets an error',
        text: 'The producer receives NOT_ENOUGH_REPLICAS_AFTER_APPEND, even though “b” is committed. The error arrives after 2.6 s, well before the 12 s request timeout.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “b”',
        text: 'A consumer reads “a” and “b”, although the producer got an error for “b”. A real Kafka 3.6.2 cluster behaves the same way.',
      },
      question: {
        ask: 'The producer got an error for “b”, and the ISR is below min.insync.replicas. What will a consumer read?',
        corrects: 'M08',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'b'] },
          {
            answer: ['a'],
            ifOnly:
              'the high watermark stops advancing below min.insync.replicas, as it has since Kafka 3.7',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'retry',
        name: 'Producer retries “b”',
        text: 'The producer retries “b” without idempotence.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'refused',
        name: 'The retry is rejected',
        text: 'The leader rejects the retry with NOT_ENOUGH_REPLICAS. Unlike the first error, this one means that the attempt wrote nothing.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    { command: { type: 'resume', node: 3 } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    { command: { type: 'advanceClock', ms: 9 } },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'twice',
        name: '“b” is stored twice',
        text: 'The followers rejoin and a third attempt succeeds, so “b” is now stored twice. Since Kafka 3.7 (KAFKA-15583), NOT_ENOUGH_REPLICAS_AFTER_APPEND is very rare. A pending write either succeeds or times out instead.',
      },
      question: {
        ask: 'The producer got two errors for “b”, and its third attempt will succeed. What will a consumer read then?',
        corrects: 'M15',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'b', 'b'] },
          { answer: ['a', 'b'], ifOnly: 'a failed attempt never writes anything to the log' },
        ],
      },
    },
  ],
  checks: [
    { after: 'waits', expect: { highWatermark: 1, isr: [1, 2, 3] } },
    { after: 'committed', expect: { isr: [1], highWatermark: 2, logEndOffset: { 2: 1, 3: 1 } } },
    {
      after: 'error 20',
      expect: {
        requests: { 'send b': 'NOT_ENOUGH_REPLICAS_AFTER_APPEND' },
        offsets: { 'send b': 1 },
      },
    },
    { after: 'read', expect: { readValues: ['a', 'b'] } },
    {
      after: 'refused',
      expect: { requests: { retry: 'NOT_ENOUGH_REPLICAS' }, logEndOffset: { 1: 2 } },
    },
    { after: 'twice', expect: { readValues: ['a', 'b', 'b'], isr: [1, 2, 3] } },
  ],
  breaks: [
    { invariant: 'highWatermarkNeedsMinIsr', at: 'committed' },
    { invariant: 'isrHoldsCommitted', at: 'committed' },
  ],
});
