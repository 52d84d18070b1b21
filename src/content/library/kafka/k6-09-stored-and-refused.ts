import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The ISR size is checked before the sequence number (PR-2 rows 5 and 6). Follows the recorded run,
 * with its last acks=all write shortened. Rules HW-1, ID-2.
 */
export const scenario = defineScenario({
  id: 'stored-and-refused',
  number: 'K6.9',
  chapter: 'Producer guarantees',
  title: 'A retry gets NOT_ENOUGH_REPLICAS for a stored record',
  summary:
    'A write times out, and its retry is rejected although the record is already in the log. A later retry succeeds without a duplicate.',
  level: 'advanced',
  keywords: [
    'idempotence',
    'retries',
    'duplicates',
    'producer timeout',
    'REQUEST_TIMED_OUT',
    'TimeoutException',
    'NotEnoughReplicasException',
    'min.insync.replicas',
    'request.timeout.ms',
    'KIP-98',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Late heartbeats get a running broker fenced',
      href: 'https://github.com/apache/kafka/pull/12856',
    },
    { of: 'recording', run: 'named/idempotence-below-min' },
    { of: 'proposal', id: 'KIP-98' },
  ],
  internals: ['producerState'],
  config: kafkaCluster(),
  opensAt: 'sent',
  start: {
    label: 'start',
    name: 'An idempotent producer',
    text: 'An idempotent producer writes to three brokers with min.insync.replicas=2. Its request.timeout.ms is 1 s. The brokers use Kafka’s default timeouts.',
  },
  steps: [
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['a'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 0 },
      },
    },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'advanceClock', ms: 700 } },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 1 },
        timeoutMs: 1_000,
      },
      beat: {
        label: 'send b',
        name: 'Both followers freeze',
        text: 'Both followers freeze, and the producer sends “b” with sequence 1. The previous record, “a”, is already committed.',
        subject: { topics: ['produce', 'sequenceNumbers'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'sent',
        name: '“b” is appended',
        text: 'The leader appends “b” at offset 1, because the ISR is still {1, 2, 3}. The producer waits for the followers to replicate it.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'timed out',
        name: 'The request times out',
        text: 'After 1 s, the request fails with REQUEST_TIMED_OUT. Record “b” is in the leader’s log, but the producer has no way of knowing that.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'The ISR shrinks to {1}',
        text: 'The controller fences brokers 2 and 3 when their sessions expire. The ISR shrinks to {1}, which is below min.insync.replicas.',
        subject: { topics: ['heartbeats', 'isr', 'minIsr'] },
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 1 },
      },
      beat: {
        label: 'retry',
        name: 'Producer retries “b”',
        text: 'The producer retries “b”, again with sequence 1.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'refused',
        name: 'The retry is rejected',
        text: 'The leader rejects the retry with NOT_ENOUGH_REPLICAS, although “b” is already in its log. It checks the ISR size before the sequence number. The error means only that this attempt wrote nothing.',
        subject: { topics: ['produce', 'minIsr', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'Record “b” is already in the leader’s log, and the ISR is below min.insync.replicas. What will happen to the retry?',
        corrects: 'M08',
        about: { of: 'request', sentAt: 'retry' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          {
            answer: 'acknowledged',
            ifOnly: 'the leader acknowledges a duplicate batch immediately, as MiniKafka does',
          },
          {
            answer: 'pending',
            ifOnly: 'a duplicate batch skips the ISR size check and waits for the high watermark',
          },
        ],
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'back',
        name: '“b” is committed',
        text: 'Broker 2 resumes and rejoins the ISR, and “b” is committed. The high watermark advances to 2, although the producer has seen only errors for this record.',
      },
      question: {
        ask: 'Both attempts to write “b” ended in errors. What will the high watermark be after broker 2 rejoins the ISR?',
        corrects: 'M08',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          {
            answer: 1,
            ifOnly:
              'the leader discards uncommitted records when the ISR falls below min.insync.replicas',
          },
        ],
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 1 },
      },
      beat: {
        label: 'once more',
        name: 'Producer retries again',
        text: 'The producer retries “b” once more.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'success',
        name: 'The retry succeeds',
        text: 'The leader recognizes the committed batch and returns its original offset, 1. Idempotence kept the log free of duplicates, but only this response tells the producer that “b” is stored.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
  ],
  checks: [
    { after: 'sent', expect: { logEndOffset: { 1: 2, 2: 1, 3: 1 }, highWatermark: 1 } },
    {
      after: 'timed out',
      expect: { requests: { 'send b': 'REQUEST_TIMED_OUT' }, offsets: { 'send b': 1 } },
    },
    { after: 'alone', expect: { isr: [1], elr: [3], highWatermark: 1 } },
    {
      after: 'refused',
      expect: { requests: { retry: 'NOT_ENOUGH_REPLICAS' }, logEndOffset: { 1: 2 } },
    },
    { after: 'back', expect: { isr: [1, 2], highWatermark: 2 } },
    {
      after: 'success',
      expect: {
        requests: { 'once more': 'acknowledged' },
        offsets: { 'once more': 1 },
        values: { 1: ['a', 'b'], 2: ['a', 'b'] },
      },
    },
  ],
  breaks: [],
});
