import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** The failure of K6.6 with an idempotent producer. Rules ID-2, ID-5, ID-8, PR-7. */
export const scenario = defineScenario({
  id: 'one-copy',
  number: 'K6.7',
  chapter: 'Producer guarantees',
  title: 'An idempotent producer avoids duplicates after a failover',
  summary:
    'The leader crashes before acknowledging a record. The new leader recognizes the retry by its sequence number and does not append it.',
  level: 'intermediate',
  keywords: [
    'duplicates',
    'deduplication',
    'exactly-once',
    'retries',
    'producer ID',
    'enable.idempotence',
    'KIP-98',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/idempotence' },
    { of: 'proposal', id: 'KIP-98' },
  ],
  covers: ['duplicate across failover'],
  internals: ['producerState'],
  config: kafkaCluster(),
  opensAt: 'copied',
  start: {
    label: 'start',
    name: 'Idempotence is enabled',
    text: 'This idempotent producer has producer ID 7 and numbers its records from 0. Idempotence has been the default since Kafka 3.0, although a bug kept that default from taking effect in 3.0.0 and 3.1.0.',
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
      beat: {
        label: 'send a',
        name: 'Producer sends “a”',
        text: 'The producer sends “a” with sequence 0.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'copied',
        name: '“a” is replicated',
        text: 'All three brokers have “a”. The producer ID, producer epoch and sequence number are stored in the batch, so the followers have those too.',
        subject: { topics: ['sequenceNumbers'] },
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1 crashes just before it can commit “a”. The producer gets no response.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'Broker 2 becomes the leader. Its own log shows that sequence 0 from producer 7 is stored at offset 0, so it needs nothing from the old leader.',
        subject: { topics: ['leaderEpoch', 'sequenceNumbers'], brokers: [2] },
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
        label: 'retry',
        name: 'Producer retries “a”',
        text: 'The producer sends the same batch to broker 2, again with sequence 0.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'known',
        name: 'The duplicate is detected',
        text: 'Broker 2 recognizes the duplicate and returns the original offset, 0. The batch matches one of the last five from this producer, so nothing is appended. The producer sees an ordinary successful response.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [2] },
      },
      question: {
        ask: 'Broker 2 already has sequence 0 from this producer at offset 0. Which offset will it return for the retry?',
        corrects: 'M15',
        about: { of: 'offset', sentAt: 'retry' },
        choices: [
          { answer: 0 },
          { answer: 1, ifOnly: 'only the leader that first appended a batch can recognize it' },
          { answer: 'none', ifOnly: 'the broker rejects a duplicate batch with an error' },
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
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'The producer sends its next record, “b”, with sequence 1.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'ack b',
        name: '“b” is appended',
        text: 'Broker 2 appends “b” at offset 1, because it expects sequence 1 next. The log has no gaps and no duplicates.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [2, 3] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Each record is read once',
        text: 'A consumer reads “a” and “b”, once each.',
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'back',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 restarts, rebuilds its producer state from its log and replicates “b”. If it becomes the leader again, it can recognize a retry of either record.',
        subject: { topics: ['isr', 'sequenceNumbers'] },
      },
    },
  ],
  checks: [
    {
      after: 'copied',
      expect: { logEndOffset: { 1: 1, 2: 1, 3: 1 }, highWatermark: 0 },
    },
    { after: 'crash', expect: { requests: { 'send a': 'unknown' } } },
    { after: 'elected', expect: { leader: 2, leaderEpoch: 1, highWatermark: 1, isr: [2, 3] } },
    {
      after: 'known',
      expect: {
        requests: { retry: 'acknowledged' },
        offsets: { retry: 0 },
        logEndOffset: { 2: 1, 3: 1 },
      },
    },
    {
      after: 'ack b',
      expect: { requests: { 'send b': 'acknowledged' }, offsets: { 'send b': 1 } },
    },
    { after: 'read', expect: { readValues: ['a', 'b'] } },
    { after: 'back', expect: { isr: [1, 2, 3], values: { 1: ['a', 'b'] } } },
  ],
  breaks: [],
});
