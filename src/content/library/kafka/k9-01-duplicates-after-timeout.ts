import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Broker 3 pauses for longer than two request timeouts, but not long enough to be fenced. */
export const scenario = defineScenario({
  id: 'duplicates-after-timeout',
  number: 'K9.1',
  chapter: 'Clients, reassignment and retention',
  title: 'Duplicates after a request timeout',
  summary:
    'A follower pauses, and a producer without idempotence retries twice. The application sees one success, but the log has three copies.',
  level: 'beginner',
  keywords: [
    'duplicates',
    'at least once',
    'GC pause',
    'retries',
    'enable.idempotence',
    'request.timeout.ms',
    'REQUEST_TIMED_OUT',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'clients/timeout-duplicates' }],
  config: {
    ...kafkaCluster(),
    clients: {
      producers: [
        {
          client: 'producer',
          config: { 'enable.idempotence': false, 'request.timeout.ms': 2_000 },
        },
      ],
      consumers: [
        { client: 'consumer', config: { 'auto.offset.reset': 'earliest' }, polling: true },
      ],
    },
  },
  opensAt: 'waiting',
  start: {
    label: 'start',
    name: 'Idempotence is off',
    text: 'This producer uses acks=all with enable.idempotence=false. It retries any request that gets no response within request.timeout.ms, which is 2 s here.',
  },
  steps: [
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'send', client: 'producer', value: 'a' } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'waiting',
        name: '“a” waits for broker 3',
        text: 'Broker 3 pauses, and the application sends “a” once. The leader appends the record but cannot acknowledge it, because broker 3 is still in the ISR.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_900 },
      beat: {
        label: 'retried',
        name: 'Each retry adds a copy',
        text: 'The request times out twice, and each retry appends another copy of “a”. A timeout removes nothing from the log. The application sees no error, because the producer retries by itself.',
        subject: { topics: ['produce'], brokers: [1] },
      },
      question: {
        ask: 'Broker 3 stays paused for 5 s. What will the leader’s log contain by then?',
        corrects: 'M15',
        about: { of: 'values', broker: 1 },
        choices: [
          { answer: ['a', 'a', 'a'] },
          { answer: ['a'], ifOnly: 'enable.idempotence is true, which is the default' },
          { answer: [], ifOnly: 'the leader removes a record when its request times out' },
        ],
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'committed',
        name: 'All three are committed',
        text: 'All three copies are committed, and the consumer reads “a” three times. The callback runs once and reports offset 2, the last copy. Nothing tells the application about the other two.',
        subject: { topics: ['read', 'producer'] },
      },
      question: {
        ask: 'Broker 3 resumes and catches up. Which offset will the application’s callback report for “a”?',
        about: { of: 'callbackOffset', value: 'a' },
        choices: [
          { answer: 2 },
          {
            answer: 0,
            ifOnly: 'the leader has recognized the retries as duplicates of the first attempt',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'waiting', expect: { values: { 1: ['a'] }, highWatermark: 0 } },
    {
      after: 'retried',
      expect: { isr: [1, 2, 3], values: { 1: ['a', 'a', 'a'] }, callbacks: { a: 'pending' } },
    },
    {
      after: 'committed',
      expect: {
        readValues: ['a', 'a', 'a'],
        callbacks: { a: 'acknowledged' },
        scoreboard: { acknowledged: 1, failed: 0, duplicated: 1 },
      },
    },
  ],
  breaks: [],
});
