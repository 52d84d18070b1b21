import { defineScenario } from '../../../lessons/scenario';
import { kafkaCluster } from '../scenario-config';

/** Lesson 10. Each retry is a produce command of its own. */
export const scenario = defineScenario({
  id: 'retries-and-idempotence',
  number: '10',
  chapter: 'The course',
  title: 'Retries and idempotence',
  summary:
    'A request times out, and the producer retries. Without idempotence, the record is stored twice.',
  level: 'intermediate',
  keywords: [
    'duplicates',
    'enable.idempotence',
    'sequence number',
    'exactly once',
    'request.timeout.ms',
    'KIP-98',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-4817' }],
  internals: ['producerState'],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'When a request fails',
    text: 'Producers retry after an error or a timeout, but the first attempt may have succeeded. This producer starts with enable.idempotence=false, to show what can go wrong.',
  },
  steps: [
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'produce', acks: 'all', values: ['a'], timeoutMs: 2_000 } },
    {
      command: { type: 'advanceClock', ms: 2_004 },
      beat: {
        label: 'timeout',
        name: 'The request times out',
        text: 'Broker 3 pauses, and the acks=all request for “a” fails with REQUEST_TIMED_OUT. This producer’s request.timeout.ms is 2 s. The error does not remove “a” from the leader’s log.',
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: 'It is committed anyway',
        text: 'Broker 3 resumes, and “a” is committed after all. The producer cannot know that. It saw only an error, so it has to send “a” again.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'duplicate',
        name: 'The retry is a duplicate',
        text: 'The leader appends “a” a second time. Nothing in the request marks it as a retry, and brokers do not compare the contents of records.',
      },
      question: {
        ask: 'The producer sends “a” again. What does the leader’s log contain afterwards?',
        corrects: 'M15',
        about: { of: 'values', broker: 1 },
        choices: [
          { answer: ['a', 'a'] },
          { answer: ['a'], ifOnly: 'the leader could recognize the request as a retry' },
        ],
      },
    },
    { command: { type: 'pause', node: 3 } },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        timeoutMs: 2_000,
        producer: { producerId: 7, producerEpoch: 0, sequence: 0 },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'idempotent',
        name: 'Idempotence is turned on',
        text: 'Now the producer is idempotent: it labels each batch with a producer ID and sequence number. “b” comes from producer 7 with sequence 0. Both numbers are stored in the log and replicated with the record. Broker 3 has paused again.',
      },
    },
    { command: { type: 'advanceClock', ms: 1_995 } },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'again',
        name: 'Another timeout',
        text: 'Once again, the request times out and the record is committed anyway. The producer will retry “b” with the same producer ID and the same sequence number.',
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 0 },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'recognized',
        name: 'The retry is recognized',
        text: 'The leader recognizes the retry and acknowledges it without appending anything. It has already stored sequence 0 from producer 7, so it responds with the original offset, 2.',
      },
      question: {
        ask: 'The producer sends “b” again, with sequence 0. What response does it get?',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'OUT_OF_ORDER_SEQUENCE_NUMBER',
            ifOnly: 'the producer had skipped a sequence number instead of repeating one',
          },
        ],
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['c'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 1 },
      },
    },
    { command: { type: 'advanceClock', ms: 9 } },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'read',
        name: 'Only “a” is duplicated',
        text: 'The consumer reads “a” twice, but “b” and the next record, “c”, only once. Idempotence is on by default in the Java producer. It covers the producer’s own retries, but not your code calling send() twice.',
      },
    },
  ],
  conclusion: {
    takeaway:
      'A timeout does not mean that the write failed. Keep idempotence on, so that the leader can recognize a retry and store the record only once.',
    challenge: {
      task: 'Send “c” again as a retry, so that the leader acknowledges it without storing a duplicate.',
      hint: 'Click the producer and choose “Produce with options…”. Send “c” with producer ID 7, producer epoch 0 and first sequence 1.',
      success:
        'The leader had already stored sequence 1 from producer 7, so it acknowledged the retry and appended nothing.',
      waitMs: 20,
      goal: [{ of: 'event', event: { type: 'ProduceAcknowledged', duplicate: true } }],
    },
    related: ['one-copy', 'sequence-numbers', 'timed-out-and-read'],
  },
  checks: [
    {
      after: 'timeout',
      expect: {
        highWatermark: 0,
        values: { '1': ['a'] },
        promises: { acknowledged: 0, pending: 0 },
      },
    },
    { after: 'committed', expect: { highWatermark: 1 } },
    { after: 'duplicate', expect: { values: { '1': ['a', 'a'] } } },
    { after: 'idempotent', expect: { highWatermark: 2, logEndOffset: { '1': 3, '3': 2 } } },
    { after: 'again', expect: { highWatermark: 3, promises: { acknowledged: 1, pending: 0 } } },
    { after: 'recognized', expect: { values: { '1': ['a', 'a', 'b'] } } },
    { after: 'read', expect: { readValues: ['a', 'a', 'b', 'c'] } },
  ],
  breaks: [],
});
