import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

const timeout = { 'request.timeout.ms': 2_000 };

/** Lesson 10. Broker 3 resumes during the producer’s backoff, so each record is retried exactly once. */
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
  sources: [
    { of: 'proposal', id: 'KAFKA-4817' },
    { of: 'recording', run: 'clients/timeout-duplicates' },
    { of: 'recording', run: 'clients/timeout-idempotent' },
  ],
  config: {
    ...kafkaCluster(),
    clients: {
      producers: [{ client: 'producer', config: { ...timeout, 'enable.idempotence': false } }],
      consumers: [
        { client: 'consumer', config: { 'auto.offset.reset': 'earliest' }, polling: false },
      ],
    },
  },
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'When a request fails',
    text: 'Your payment timed out, and yet all three brokers have stored it. Producers retry after an error or a timeout, even though the first attempt may have succeeded. This producer starts with enable.idempotence=false.',
    subject: { topics: ['producer'] },
  },
  steps: [
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'send', client: 'producer', value: 'a' } },
    {
      command: { type: 'advanceClock', ms: 2_020 },
      beat: {
        label: 'timeout',
        name: 'The request times out',
        text: 'Broker 3 pauses, and the acks=all request for “a” times out. This producer’s request.timeout.ms is 2 s. The timeout does not remove “a” from the leader’s log.',
        subject: { topics: ['produce'], brokers: [1, 3] },
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: 'It is committed anyway',
        text: 'Broker 3 resumes, and “a” is committed after all. The producer cannot know that. It saw only a timeout, so it will retry by itself after a backoff of 100 ms.',
        subject: { topics: ['highWatermark', 'producer'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 120 },
      beat: {
        label: 'duplicate',
        name: 'The retry is a duplicate',
        text: 'The leader appends “a” a second time. Nothing in the request marks it as a retry, and brokers do not compare the contents of records.',
        subject: { topics: ['produce'], brokers: [1] },
      },
      question: {
        ask: 'The producer sends “a” again. What does the leader’s log contain afterwards?',
        corrects: 'M15',
        about: { of: 'values', broker: 1 },
        choices: [
          { answer: ['a', 'a'] },
          { answer: ['a'], ifOnly: 'the leader can recognize the request as a retry' },
        ],
      },
    },
    {
      command: {
        type: 'configureProducer',
        client: 'producer',
        config: { ...timeout, 'enable.idempotence': true },
      },
    },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'send', client: 'producer', value: 'b' } },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'idempotent',
        name: 'Idempotence is turned on',
        text: 'Now the producer is idempotent: it labels each batch with a producer ID and sequence number. “b” has sequence 0. Both numbers are stored in the log and replicated with the record. Broker 3 has paused again.',
        subject: { topics: ['sequenceNumbers', 'produce'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1_990 } },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'again',
        name: 'Another timeout',
        text: 'Once again, the request times out and the record is committed anyway. The producer will retry “b” with the same producer ID and the same sequence number.',
        subject: { topics: ['producer', 'sequenceNumbers'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 120 },
      beat: {
        label: 'recognized',
        name: 'The retry is recognized',
        text: 'The leader recognizes the retry and acknowledges it without appending anything. It has already stored sequence 0 from this producer, so it responds with the original offset, 2.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
      question: {
        ask: 'The producer sends “b” again, with sequence 0. What does the application’s callback get?',
        about: { of: 'callback', value: 'b' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'OutOfOrderSequenceException',
            ifOnly: 'the leader treats a repeated sequence number as an error',
          },
        ],
      },
    },
    { command: { type: 'send', client: 'producer', value: 'c' } },
    { command: { type: 'advanceClock', ms: 20 } },
    { command: { type: 'poll', client: 'consumer' } },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'read',
        name: 'Only “a” is duplicated',
        text: 'The consumer reads “a” twice, but “b” and the next record, “c”, only once. Idempotence is on by default in the Java producer. It covers the producer’s own retries, but not your code calling send() twice.',
        subject: { topics: ['read'], brokers: [1] },
      },
    },
  ],
  tryIt: {
    question: 'You send one record, with a 2 s timeout. How often is it stored?',
    explanation:
      'The producer retries after each request timeout, which is 2 s here. With idempotence, the leader recognizes those retries.',
    commands: [
      { type: 'pause', node: 3 },
      { type: 'send', client: 'producer', value: 'a' },
      { type: 'advanceClock', ms: 7_500 },
      { type: 'resume', node: 3 },
      { type: 'advanceClock', ms: 1_000 },
    ],
    slider: {
      label: 'Broker 3 delays the response by',
      varies: { of: 'length', commands: [0] },
      unit: 'ms',
      from: 500,
      to: 7_500,
      step: 500,
      start: 1_000,
    },
    switch: {
      label: 'enable.idempotence',
      varies: { of: 'setting', name: 'producer.enable.idempotence' },
      options: [{ value: 'false' }, { value: 'true' }],
    },
    outcome: 'logLength',
    outcomeLabel: 'Times that “a” is in the log',
    regions: [
      {
        name: 'Duplicated',
        headline: 'The leader appends every retry, so “a” is stored {outcome} times.',
        tone: 'bad',
        when: [{ measure: 'duplicated', min: 1 }],
      },
      {
        name: 'Retried, stored once',
        headline: 'The producer retries, but the leader recognizes “a” and stores it only once.',
        tone: 'ok',
        when: [{ measure: 'producerWait', min: 2_100 }],
      },
      {
        name: 'No retry',
        headline: 'The response comes before the timeout, so “a” is sent and stored once.',
      },
    ],
    shows: { at: 'end' },
    subject: { topics: ['producer'] },
  },
  conclusion: {
    takeaway:
      'A timeout does not mean that the write failed, so a retry can charge twice. Keep idempotence on, so that the leader recognizes a retry and stores the record once.',
    challenge: {
      task: 'The producer is about to retry “b”. Make broker 2 the leader first, and see whether it recognizes the retry.',
      hint: 'Crash broker 1 with its power button. The producer keeps retrying until it finds the new leader.',
      success:
        'Broker 2 had replicated the producer ID and sequence number along with the record, so it acknowledged the retry and appended nothing.',
      from: 'again',
      waitMs: 120_000,
      goal: [{ of: 'event', event: { type: 'RecordAcknowledged', duplicate: true, broker: 2 } }],
    },
    related: ['duplicates-after-timeout', 'reordered-by-retry', 'sequence-numbers'],
  },
  checks: [
    {
      after: 'timeout',
      expect: {
        highWatermark: 0,
        values: { '1': ['a'] },
        callbacks: { a: 'pending' },
      },
    },
    { after: 'committed', expect: { highWatermark: 1, callbacks: { a: 'pending' } } },
    { after: 'duplicate', expect: { values: { '1': ['a', 'a'] }, scoreboard: { duplicated: 1 } } },
    { after: 'idempotent', expect: { highWatermark: 2, logEndOffset: { '1': 3, '3': 2 } } },
    {
      after: 'again',
      expect: { highWatermark: 3, callbacks: { a: 'acknowledged', b: 'pending' } },
    },
    {
      after: 'recognized',
      expect: { values: { '1': ['a', 'a', 'b'] }, scoreboard: { acknowledged: 2, duplicated: 1 } },
    },
    { after: 'read', expect: { readValues: ['a', 'a', 'b', 'c'] } },
  ],
  breaks: [],
});
