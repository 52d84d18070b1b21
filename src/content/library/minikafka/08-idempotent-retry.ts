import { defineScenario } from '#lessons/scenario';

/**
 * Based on the recorded runs post-append-retry-with-sequence-is-answered-at-once, idempotent-sequence-rules and
 * idempotent-named-producer-identities.
 */
export const scenario = defineScenario({
  id: 'idempotent-retry',
  number: '6.8',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'Idempotent retries in MiniKafka',
  summary:
    'Sequence numbers let the leader detect a retry, reject a gap and avoid duplicates. A newer producer epoch fences the old one.',
  level: 'intermediate',
  keywords: [
    'idempotence',
    'duplicates',
    'exactly once',
    'zombie producer',
    'OUT_OF_ORDER_SEQUENCE',
    'OutOfOrderSequenceException',
    'PRODUCER_FENCED',
    'ProducerFencedException',
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  ],
  modelId: 'minikafka',
  internals: ['producerState'],
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 10_000,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'retry',
  start: {
    label: 'start',
    name: 'An idempotent producer',
    text: 'An idempotent producer numbers its records so that the leader can detect retries. In scenario 6.3, a retry without sequence numbers wrote the same record twice.',
  },
  steps: [
    {
      command: { type: 'openProducer', name: 'shop' },
      beat: {
        label: 'open',
        name: 'The producer gets an ID',
        text: 'The producer “shop” gets producer ID 1 and producer epoch 0. Every batch carries both values, along with the sequence number of its first record.',
        subject: { topics: ['producer', 'sequenceNumbers'] },
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['a'],
        producer: { producerId: 1, producerEpoch: 0, sequence: 0 },
      },
      beat: {
        label: 'send',
        name: '“a” is sent with sequence 0',
        text: 'The leader appends “a” with sequence 0 and waits for broker 2.',
        subject: { topics: ['produce', 'sequenceNumbers'] },
      },
    },
    {
      command: { type: 'removeFromIsr', broker: 2 },
      beat: {
        label: 'fail',
        name: 'The write fails after append',
        text: 'Broker 2 leaves the ISR, and the request fails with NOT_ENOUGH_REPLICAS_AFTER_APPEND. The producer cannot tell whether the record will survive, so it retries.',
        subject: { topics: ['produce', 'isr'] },
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['a'],
        producer: { producerId: 1, producerEpoch: 0, sequence: 0 },
      },
      beat: {
        label: 'retry',
        name: 'The retry is deduplicated',
        text: 'The leader recognizes the retry and returns the original offset without appending anything. MiniKafka skips the ISR check for duplicates, so this acknowledgement does not mean that “a” has a second copy.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'The producer resends the same batch with acks=all while the ISR is {1}. What happens to the request?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'the request contains a new batch',
          },
          {
            answer: 'OUT_OF_ORDER_SEQUENCE',
            ifOnly: 'the batch’s sequence number is neither the last one nor the next one',
          },
        ],
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 1, producerEpoch: 0, sequence: 1 },
      },
      beat: {
        label: 'refused',
        name: 'A new batch is rejected',
        text: 'The leader rejects the new record “b” with NOT_ENOUGH_REPLICAS. A rejected batch does not use up a sequence number, so the leader still expects sequence 1.',
        subject: { topics: ['produce', 'minIsr', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'recover',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 fetches the single copy of “a” and rejoins the ISR.',
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 1, producerEpoch: 0, sequence: 1 },
      },
      beat: {
        label: 'next',
        name: 'The producer retries “b”',
        text: 'The leader now appends “b” with sequence 1 and waits for broker 2.',
        subject: { topics: ['produce', 'sequenceNumbers'] },
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'answer',
        name: 'No duplicates',
        text: 'Both logs contain “a” and “b” exactly once, despite two retries.',
        subject: { topics: ['produce', 'sequenceNumbers'] },
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['d'],
        producer: { producerId: 1, producerEpoch: 0, sequence: 3 },
      },
      beat: {
        label: 'gap',
        name: 'A sequence gap is rejected',
        text: 'The leader rejects sequence 3 with OUT_OF_ORDER_SEQUENCE, because it expects sequence 2. A gap means that an earlier batch never arrived.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'The last sequence number was 1. What happens when “d” arrives with sequence 3?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'waiting', ifOnly: 'sequence numbers only have to increase' },
          { answer: 'OUT_OF_ORDER_SEQUENCE' },
          { answer: 'PRODUCER_FENCED', ifOnly: 'a newer producer epoch has been issued' },
        ],
      },
    },
    {
      command: { type: 'openProducer', name: 'shop' },
      beat: {
        label: 'reopen',
        name: 'A second producer starts',
        text: 'A second instance of “shop” starts and gets producer epoch 1. It keeps producer ID 1, so the first instance is now fenced.',
        subject: { topics: ['producer', 'sequenceNumbers'] },
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['c'],
        producer: { producerId: 1, producerEpoch: 0, sequence: 2 },
      },
      beat: {
        label: 'fenced',
        name: 'The old producer is fenced',
        text: 'The leader rejects a write from the first instance with PRODUCER_FENCED. The sequence number is correct, but the producer epoch is stale. Producer epochs fence old producers just as leader epochs fence old leaders.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'The first instance sends “c” with sequence 2 and producer epoch 0. What happens to the request?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'waiting', ifOnly: 'producer epoch 1 has not been issued' },
          { answer: 'PRODUCER_FENCED' },
          {
            answer: 'OUT_OF_ORDER_SEQUENCE',
            ifOnly: 'the sequence number is wrong and is checked before the epoch',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'send', expect: { outcome: 'waiting', logEndOffset: { 1: 1 } } },
    { after: 'fail', expect: { isr: [1], highWatermark: 1, promises: { unknown: 1 } } },
    { after: 'retry', expect: { outcome: 'acknowledged', logEndOffset: { 1: 1, 2: 0 } } },
    { after: 'refused', expect: { outcome: 'NOT_ENOUGH_REPLICAS', logEndOffset: { 1: 1 } } },
    { after: 'recover', expect: { isr: [1, 2] } },
    { after: 'next', expect: { outcome: 'waiting' } },
    { after: 'answer', expect: { values: { 1: ['a', 'b'], 2: ['a', 'b'] }, highWatermark: 2 } },
    { after: 'gap', expect: { outcome: 'OUT_OF_ORDER_SEQUENCE' } },
    { after: 'reopen', expect: { outcome: 'done' } },
    { after: 'fenced', expect: { outcome: 'PRODUCER_FENCED', logEndOffset: { 1: 2 } } },
  ],
  breaks: [],
});
