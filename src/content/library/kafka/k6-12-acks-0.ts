import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * A producer with acks=0 gets no response, whether or not its record is stored. Rules PR-2, PR-5,
 * FF-9, HW-2.
 */
export const scenario = defineScenario({
  id: 'acks-0',
  number: 'K6.12',
  chapter: 'Producer guarantees',
  title: 'acks=0 loses records without reporting an error',
  summary:
    'With acks=0, a producer gets no response, even if its record goes to the wrong broker or a crashed one. Consumers see records no sooner.',
  level: 'beginner',
  keywords: [
    'fire and forget',
    'data loss',
    'missing messages',
    'at-most-once',
    'stale metadata',
    'NOT_LEADER_OR_FOLLOWER',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Acknowledged records stay invisible below min.insync.replicas',
      href: 'https://forum.confluent.io/t/can-a-kafka-consumer-read-messages-immediately-when-acks-0-before-the-leader-syncs-with-followers/37210',
    },
    { of: 'recording', run: 'named/healthy' },
    { of: 'recording', run: 'named/refused-requests' },
  ],
  config: kafkaCluster(),
  opensAt: 'stored',
  start: {
    label: 'start',
    name: 'Producers use acks=0',
    text: 'These producers use acks=0, so they never wait for a response. All three brokers are in the ISR, and min.insync.replicas is 2.',
  },
  steps: [
    {
      command: { type: 'produce', acks: '0', values: ['a'] },
      beat: {
        label: 'send a',
        name: 'Producer sends “a”',
        text: 'A producer sends “a” with acks=0 and immediately considers the write complete.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'stored',
        name: '“a” is appended',
        text: 'Broker 1 appends “a” and sends no response. A consumer’s fetch request arrives right after the record.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'nothing',
        name: '“a” is not visible yet',
        text: 'The consumer gets no records, because “a” was not committed when its fetch arrived. The high watermark was still 0. The acks setting does not change how soon a record becomes visible.',
      },
      question: {
        ask: 'Record “a” was sent with acks=0 and is in the leader’s log. What will a consumer get if it fetches right after the append?',
        corrects: 'M35',
        about: { of: 'readValues' },
        choices: [
          { answer: [] },
          {
            answer: ['a'],
            ifOnly: 'acks=0 makes a record visible as soon as the leader appends it',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'The followers replicate “a”, and it is committed like any other record. The producer is not notified.',
      },
    },
    {
      command: { type: 'produce', acks: '0', values: ['b'], broker: 3 },
      beat: {
        label: 'send b',
        name: '“b” goes to a follower',
        text: 'A producer with old metadata sends “b” to broker 3, which is not the leader.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'closed',
        name: 'Broker 3 drops “b”',
        text: 'Broker 3 rejects “b” and closes the connection. With acks=0, there is no response to carry NOT_LEADER_OR_FOLLOWER. The producer sees only a disconnect, and the record is lost.',
      },
      question: {
        ask: 'Record “b” is sent with acks=0 to broker 3, a follower. What response will the producer get?',
        about: { of: 'answer', sentAt: 'send b' },
        choices: [
          { answer: 'none' },
          {
            answer: 'NOT_LEADER_OR_FOLLOWER',
            ifOnly: 'acks=0 suppresses only successful responses',
          },
          { answer: 'acknowledged', ifOnly: 'followers forward writes to the leader' },
        ],
      },
    },
    { command: { type: 'advanceClock', ms: 985 } },
    {
      command: { type: 'crash', node: 1 },
      beat: { label: 'crash', name: 'The leader crashes', text: 'Broker 1, the leader, crashes.' },
    },
    {
      command: { type: 'produce', acks: '0', values: ['c'] },
      beat: {
        label: 'send c',
        name: '“c” goes to a crashed broker',
        text: 'A producer sends “c” with acks=0 to broker 1, unaware of the crash.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'gone',
        name: '“c” is lost',
        text: 'Broker 2 becomes the leader, but no broker ever received “c”. With acks=1 or acks=all, the producer would notice the missing response and retry. With acks=0, it does not expect one.',
      },
    },
    {
      command: { type: 'produce', acks: '0', values: ['d'] },
      beat: {
        label: 'send d',
        name: '“d” goes to the new leader',
        text: 'Another producer finds the new leader and sends “d” to broker 2.',
      },
    },
    { command: { type: 'advanceClock', ms: 9 } },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Two of four records survive',
        text: 'A consumer reads only “a” and “d”. Two of the four records are lost, and the producers cannot tell which ones.',
      },
      question: {
        ask: 'Records “a”, “b”, “c” and “d” were sent with acks=0, and no producer received an error response. What will a consumer read?',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'd'] },
          {
            answer: ['a', 'b', 'c', 'd'],
            ifOnly: 'the absence of an error means that a record was stored',
          },
          { answer: ['a', 'b', 'd'], ifOnly: 'broker 3 has forwarded “b” to the leader' },
        ],
      },
    },
  ],
  checks: [
    { after: 'stored', expect: { logEndOffset: { 1: 1, 2: 0, 3: 0 }, highWatermark: 0 } },
    { after: 'nothing', expect: { readValues: [], requests: { 'send a': 'unanswered' } } },
    { after: 'committed', expect: { highWatermark: 1, requests: { 'send a': 'unanswered' } } },
    {
      after: 'closed',
      expect: { logEndOffset: { 1: 1, 2: 1, 3: 1 }, offsets: { 'send b': null } },
    },
    { after: 'gone', expect: { leader: 2, logEndOffset: { 2: 1, 3: 1 } } },
    { after: 'read', expect: { readValues: ['a', 'd'] } },
  ],
  breaks: [],
});
