import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Two requests are in flight on one connection when the leader crashes. Only the first has been appended. */
export const scenario = defineScenario({
  id: 'reordered-by-retry',
  number: 'K9.2',
  chapter: 'Clients, reassignment and retention',
  title: 'Retries reorder records without idempotence',
  summary:
    'The leader crashes with two requests in flight. After the retries, a copy of the older record follows the newer one.',
  level: 'intermediate',
  keywords: [
    'out of order',
    'ordering',
    'duplicates',
    'enable.idempotence',
    'max.in.flight.requests.per.connection',
    'NETWORK_EXCEPTION',
    'ordering guarantee',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'clients/leader-crash-retries' }],
  config: {
    ...kafkaCluster(),
    clients: {
      producers: [{ client: 'producer', config: { 'enable.idempotence': false } }],
      consumers: [],
    },
  },
  opensAt: 'in flight',
  start: {
    label: 'start',
    name: 'Idempotence is off',
    text: 'This producer uses acks=all with enable.idempotence=false. By default, it sends up to five requests on a connection without waiting for a response.',
  },
  steps: [
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'send', client: 'producer', value: 'a' } },
    { command: { type: 'send', client: 'producer', value: 'b' } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'in flight',
        name: 'Two requests are in flight',
        text: 'The producer sends “a” and then “b” while broker 3 is paused. A broker handles one request per connection at a time, so “b” is not appended while “a” waits for broker 3.',
      },
    },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1 crashes, and both requests fail with a broken connection. Broker 3 resumes, so both followers now have “a”. The producer cannot know that and will retry both records.',
        subject: { topics: ['producer'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'reordered',
        name: '“a” lands after “b”',
        text: 'The retries reach the new leader in reverse order, so “a” follows “b”. Each failed batch went back to the front of the producer’s queue. Both callbacks report success. Idempotence preserves the order, and so does max.in.flight.requests.per.connection=1.',
        subject: { topics: ['produce'], brokers: [2] },
      },
      question: {
        ask: 'Broker 2 will be elected, and the producer will retry both records. What will broker 2’s log contain?',
        corrects: 'M15',
        about: { of: 'values', broker: 2 },
        choices: [
          { answer: ['a', 'b', 'a'] },
          { answer: ['a', 'a', 'b'], ifOnly: 'max.in.flight.requests.per.connection is 1' },
          { answer: ['a', 'b'], ifOnly: 'enable.idempotence is true, which is the default' },
        ],
      },
    },
  ],
  checks: [
    { after: 'in flight', expect: { values: { 1: ['a'], 2: ['a'], 3: [] } } },
    {
      after: 'crash',
      expect: { values: { 2: ['a'], 3: ['a'] }, callbacks: { a: 'pending', b: 'pending' } },
    },
    {
      after: 'reordered',
      expect: {
        leader: 2,
        values: { 2: ['a', 'b', 'a'] },
        scoreboard: { acknowledged: 2, duplicated: 1, reordered: 1 },
      },
    },
  ],
  breaks: [],
});
