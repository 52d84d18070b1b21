import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Follows the recorded run, without its failover. Each batch has one record, and batches are 10 ms
 * apart. Rules ID-1 to ID-7.
 */
export const scenario = defineScenario({
  id: 'sequence-numbers',
  number: 'K6.8',
  chapter: 'Producer guarantees',
  title: 'How a leader checks sequence numbers and producer epochs',
  summary:
    'A leader remembers each producer’s last five batches. It deduplicates those, accepts the next one, and rejects gaps and older batches.',
  level: 'advanced',
  keywords: [
    'idempotence',
    'duplicates',
    'ordering',
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    'OutOfOrderSequenceException',
    'INVALID_PRODUCER_EPOCH',
    'InvalidProducerEpochException',
    'max.in.flight.requests.per.connection',
    'producer.id.expiration.ms',
    'KIP-98',
    'KIP-360',
    'ordering guarantee',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/idempotence' },
    { of: 'proposal', id: 'KIP-98' },
    { of: 'proposal', id: 'KIP-360' },
  ],
  internals: ['producerState'],
  config: kafkaCluster(),
  opensAt: 'six',
  start: {
    label: 'start',
    name: 'An idempotent producer',
    text: 'An idempotent producer starts with producer ID 7 and producer epoch 0. It sends records one at a time, each in its own batch.',
    subject: { topics: ['producer', 'sequenceNumbers'] },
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
    { command: { type: 'advanceClock', ms: 10 } },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 1 },
      },
    },
    { command: { type: 'advanceClock', ms: 10 } },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['c'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 2 },
      },
    },
    { command: { type: 'advanceClock', ms: 10 } },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['d'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 3 },
      },
    },
    { command: { type: 'advanceClock', ms: 10 } },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['e'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 4 },
      },
    },
    { command: { type: 'advanceClock', ms: 10 } },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['f'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 5 },
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'six',
        name: 'Six batches are written',
        text: 'The producer writes six records with sequences 0 to 5. The leader remembers only the last five batches, which are sequences 1 to 5.',
        subject: { topics: ['produce', 'sequenceNumbers'] },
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
        label: 'again 1',
        name: 'Producer retries sequence 1',
        text: 'The producer retries “b” with sequence 1, as if the first response had been lost.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'known',
        name: 'The duplicate is detected',
        text: 'The leader recognizes the duplicate and returns the original offset, 1. Nothing is appended. Remembering five batches is enough, because an idempotent producer has at most five requests in flight.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'Sequences 0 to 5 are in the log, and sequence 1 arrives again. What will the leader’s log end offset be then?',
        corrects: 'M15',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [{ answer: 6 }, { answer: 7, ifOnly: 'the batch carries no sequence number' }],
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['a'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 0 },
      },
      beat: {
        label: 'again 0',
        name: 'Producer retries sequence 0',
        text: 'The producer retries “a” with sequence 0, which is older than the last five batches.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'forgotten',
        name: 'The old batch is rejected',
        text: 'The leader rejects the batch with OUT_OF_ORDER_SEQUENCE_NUMBER. It no longer remembers sequence 0 and expects sequence 6. The error prevents a duplicate, but it does not tell the producer whether the record is stored.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'The leader remembers sequences 1 to 5. How will it respond when sequence 0 arrives again?',
        about: { of: 'request', sentAt: 'again 0' },
        choices: [
          { answer: 'OUT_OF_ORDER_SEQUENCE_NUMBER' },
          { answer: 'acknowledged', ifOnly: 'the leader remembers more than five batches' },
        ],
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['i'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 8 },
      },
      beat: {
        label: 'gap',
        name: 'Sequence 8 arrives early',
        text: 'A batch with sequence 8 arrives after sequences 6 and 7 are lost in transit.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'refused',
        name: 'The gap is rejected',
        text: 'The leader rejects sequence 8 with OUT_OF_ORDER_SEQUENCE_NUMBER, because it still expects sequence 6. Appending “i” now would put it ahead of records that were sent earlier.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['g'],
        producer: { producerId: 7, producerEpoch: 1, sequence: 0 },
      },
      beat: {
        label: 'new epoch',
        name: 'Producer bumps its epoch',
        text: 'The producer bumps its producer epoch to 1 and starts again at sequence 0.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'taken',
        name: 'The new epoch is accepted',
        text: 'The leader accepts the new producer epoch and appends “g” at offset 6. The producer epoch is independent of the leader epoch, which is still 0.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'What will the leader epoch be after the first batch with producer epoch 1 is appended?',
        corrects: 'M43',
        about: { of: 'leaderEpoch' },
        choices: [
          { answer: 0 },
          { answer: 1, ifOnly: 'the producer epoch and the leader epoch are the same counter' },
        ],
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['g'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 6 },
      },
      beat: {
        label: 'old epoch',
        name: 'A delayed batch arrives',
        text: 'A delayed batch from producer epoch 0 arrives with sequence 6. That was the next expected sequence number before the epoch bump.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'fenced',
        name: 'The old epoch is fenced',
        text: 'The leader rejects the delayed batch with INVALID_PRODUCER_EPOCH. The first batch from producer epoch 1 fenced the older epoch. This error is not retriable.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['z'],
        producer: { producerId: 9, producerEpoch: 0, sequence: 40 },
      },
      beat: {
        label: 'unknown',
        name: 'An unknown producer writes',
        text: 'A producer that the leader does not know, with ID 9, starts at sequence 40.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'any start',
        name: 'Any sequence is accepted',
        text: 'The leader appends “z”, because an unknown producer can start at any sequence number. Brokers expire a producer’s state after a day without writes, so a returning producer must be able to continue where it left off.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
  ],
  checks: [
    { after: 'six', expect: { logEndOffset: { 1: 6, 2: 6, 3: 6 }, highWatermark: 6 } },
    {
      after: 'known',
      expect: {
        requests: { 'again 1': 'acknowledged' },
        offsets: { 'again 1': 1 },
        logEndOffset: { 1: 6 },
      },
    },
    {
      after: 'forgotten',
      expect: { requests: { 'again 0': 'OUT_OF_ORDER_SEQUENCE_NUMBER' }, logEndOffset: { 1: 6 } },
    },
    {
      after: 'refused',
      expect: { requests: { gap: 'OUT_OF_ORDER_SEQUENCE_NUMBER' }, logEndOffset: { 1: 6 } },
    },
    {
      after: 'taken',
      expect: { offsets: { 'new epoch': 6 }, leaderEpoch: 0, partitionEpoch: 0, highWatermark: 7 },
    },
    {
      after: 'fenced',
      expect: { requests: { 'old epoch': 'INVALID_PRODUCER_EPOCH' }, logEndOffset: { 1: 7 } },
    },
    { after: 'any start', expect: { offsets: { unknown: 7 }, highWatermark: 8 } },
  ],
  breaks: [],
});
