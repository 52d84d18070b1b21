import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules PR-7, PR-8, HW-2: what acks=all waits for. min.insync.replicas is 1, the default, on purpose. */
export const scenario = defineScenario({
  id: 'the-whole-isr',
  number: 'K1.2',
  chapter: 'Committing records',
  title: 'acks=all waits for the whole ISR',
  summary:
    'An acks=all write waits for every current ISR member, regardless of min.insync.replicas. Replicas outside the ISR do not delay it.',
  level: 'beginner',
  keywords: [
    'produce latency',
    'slow producer',
    'quorum',
    'acks=1',
    'under-replicated',
    'broker.session.timeout.ms',
    'KIP-926',
    'majority',
    'slow broker',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/follower-crash' },
    { of: 'proposal', id: 'KIP-926' },
  ],
  config: kafkaCluster({ minIsr: 1 }),
  opensAt: 'alone',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR. min.insync.replicas is 1, which is Kafka’s default.',
  },
  steps: [
    { command: { type: 'setLink', from: 1, to: 2, state: 'held' } },
    {
      command: { type: 'setLink', from: 1, to: 3, state: 'held' },
      beat: {
        label: 'held',
        name: 'Replication is delayed',
        text: 'The network holds up all messages from the leader to its two followers.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: {
        label: 'all',
        name: 'Producer sends “a”',
        text: 'A producer sends “a” with acks=all.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'] },
      beat: {
        label: 'one',
        name: 'Producer sends “b”',
        text: 'Another producer sends “b” with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'alone',
        name: 'Only “b” is acknowledged',
        text: 'The leader appends both records but acknowledges only “b”. The acks=1 request completes in 4 ms. The acks=all request keeps waiting, even though the leader alone satisfies min.insync.replicas.',
      },
      question: {
        ask: 'min.insync.replicas is 1. Once the leader has appended both records, what will the status of the acks=all request for “a” be?',
        corrects: 'M03',
        about: { of: 'request', sentAt: 'all' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly: 'the leader is the only member of the ISR',
          },
        ],
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 2, state: 'open' },
      beat: {
        label: 'open 2',
        name: 'Link to broker 2 recovers',
        text: 'Messages from the leader can reach broker 2 again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'two of 3',
        name: 'Two copies are not enough',
        text: 'Broker 2 now has both records, but the acks=all request keeps waiting. Broker 3 is still in the ISR and has neither record, so the high watermark stays at 0.',
      },
      question: {
        ask: 'Broker 2 is about to receive “a”. That makes two copies, and min.insync.replicas is 1. What will the status of the request be?',
        corrects: 'M01',
        about: { of: 'request', sentAt: 'all' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly:
              'acks=all waits for only min.insync.replicas copies, an option that KIP-926 proposed',
          },
        ],
      },
    },
    {
      command: { type: 'crash', node: 3 },
      beat: {
        label: 'crash',
        name: 'Broker 3 crashes',
        text: 'Broker 3 crashes with an empty log. It stays in the ISR until the controller notices that its session has expired, at least 9 s after its last heartbeat.',
        subject: { topics: ['heartbeats', 'isr'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9_500 },
      beat: {
        label: 'waits',
        name: 'Producer is still waiting',
        text: 'The producer of “a” has now waited 9.5 s for a broker that is down.',
        subject: { topics: ['producer', 'isr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'enough',
        name: 'Broker 3 leaves the ISR',
        text: 'The controller fences broker 3, and “a” is acknowledged with two copies. The ISR is now {1, 2}. Both members have both records, so the high watermark jumps to 2.',
        subject: { topics: ['isr', 'highWatermark', 'produce'] },
      },
      question: {
        ask: 'The controller is about to remove broker 3 from the ISR. What will happen to the request for “a” when the leader finds out?',
        corrects: 'M02',
        about: { of: 'request', sentAt: 'all' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'pending', ifOnly: 'acks=all waits for every assigned replica' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'min.insync.replicas is 3 and the request arrived after the ISR shrank',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'A producer sends a third record, “c”, with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'as usual',
        name: 'Latency is back to normal',
        text: 'The leader acknowledges “c” after the usual 8 ms. Broker 3 is still an assigned replica, but acks=all does not wait for replicas outside the ISR.',
        subject: { topics: ['produce', 'isr'] },
      },
    },
  ],
  checks: [
    {
      after: 'alone',
      expect: {
        requests: { all: 'pending', one: 'acknowledged' },
        logEndOffset: { 1: 2, 2: 0, 3: 0 },
        highWatermark: 0,
      },
    },
    {
      after: 'two of 3',
      expect: {
        requests: { all: 'pending' },
        logEndOffset: { 1: 2, 2: 2, 3: 0 },
        highWatermark: 0,
      },
    },
    { after: 'waits', expect: { requests: { all: 'pending' }, isr: [1, 2, 3], fenced: [] } },
    {
      after: 'enough',
      expect: { requests: { all: 'acknowledged' }, isr: [1, 2], fenced: [3], highWatermark: 2 },
    },
    { after: 'as usual', expect: { requests: { 'send c': 'acknowledged' }, highWatermark: 3 } },
  ],
  breaks: [],
});
