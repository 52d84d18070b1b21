import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules PR-1, PR-10, PR-11, UF-3, TR-4: queued produce requests outlive the leader epoch in which they were sent. */
export const scenario = defineScenario({
  id: 'frozen-leader',
  number: 'K4.8',
  chapter: 'Leader failover',
  title: 'A frozen leader acknowledges a write after being replaced',
  summary:
    'A leader resumes after a long pause and processes queued requests. It acknowledges a record at an offset that is already taken.',
  level: 'advanced',
  keywords: [
    'zombie leader',
    'GC pause',
    'split brain',
    'data loss',
    'acks=1',
    'log truncation',
    'NOT_LEADER_OR_FOLLOWER',
    'NotLeaderOrFollowerException',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'named/zombie-leader-acks1' }],
  internals: ['metadataLog'],
  config: kafkaCluster(),
  opensAt: 'send c',
  start: {
    label: 'start',
    name: 'Broker 1 is the leader',
    text: 'Broker 1 is the leader in epoch 0, and all three brokers are in the ISR.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers.',
      },
    },
    {
      command: { type: 'pause', node: 1 },
      beat: {
        label: 'frozen',
        name: 'Leader freezes',
        text: 'Broker 1 freezes, as it would in a long GC pause or on a suspended machine. Its connections stay open, so incoming requests queue up.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” to broker 1 with acks=1.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'Another producer sends “c” to broker 1 with acks=all. Both producers will wait up to request.timeout.ms (30 s) for a response.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9_000 },
      beat: {
        label: 'elected',
        name: 'Broker 2 becomes leader',
        text: 'Broker 1’s session expires, and broker 2 becomes the leader in epoch 1. The two requests are still queued at broker 1 and are not forwarded to the new leader.',
        subject: { topics: ['heartbeats', 'leaderEpoch'] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['d'] },
      beat: {
        label: 'send d',
        name: 'Producer sends “d”',
        text: 'A producer sends “d” to the new leader.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'ack d',
        name: '“d” takes offset 1',
        text: 'Record “d” is committed at offset 1 on brokers 2 and 3.',
      },
    },
    {
      command: { type: 'resume', node: 1 },
      beat: {
        label: 'resume',
        name: 'Broker 1 resumes',
        text: 'Broker 1 resumes after 10 s, still believing that it is the leader in epoch 0.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'appends',
        name: 'Old leader appends both',
        text: 'Broker 1 appends “b” and “c” and sends an acknowledgement for “b”. It processes the queued requests before the metadata update about epoch 1. Produce requests carry no leader epoch, so they cannot reveal that leadership has moved.',
        subject: { topics: ['produce'], brokers: [1] },
      },
      question: {
        ask: '“d” is already committed at offset 1 in epoch 1. How will broker 1 respond to the producer of “b”, which was sent with acks=1?',
        corrects: 'M44',
        about: { of: 'reply' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_LEADER_OR_FOLLOWER',
            ifOnly: 'broker 1 finds out about epoch 1 before it processes the request',
          },
          { answer: 'FENCED_LEADER_EPOCH', ifOnly: 'produce requests carry a leader epoch' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'answers',
        name: '“b” is acknowledged',
        text: 'The producer receives an acknowledgement for “b” at offset 1, where “d” is already committed. The request for “c” was still waiting when broker 1 stepped down, so it fails with NOT_LEADER_OR_FOLLOWER.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'cut',
        name: 'Broker 1 truncates both',
        text: 'Broker 1 truncates “b” and “c”, just 2 ms after “b” was acknowledged. Record “b” is lost. Record “c” is gone too, although NOT_LEADER_OR_FOLLOWER does not always mean that a write was discarded.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'as one',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 copies “d” and rejoins the ISR. The process never restarted, so it did not have to register again.',
      },
    },
  ],
  checks: [
    {
      after: 'elected',
      expect: { leader: 2, leaderEpoch: 1, isr: [2, 3], promises: { pending: 2 } },
    },
    { after: 'ack d', expect: { highWatermark: 2, requests: { 'send d': 'acknowledged' } } },
    {
      after: 'appends',
      expect: { values: { 1: ['a', 'b', 'c'], 2: ['a', 'd'] }, inFlight: ['ProduceReply'] },
    },
    {
      after: 'answers',
      expect: {
        answers: { 'send b': 'acknowledged', 'send c': 'NOT_LEADER_OR_FOLLOWER' },
        requests: { 'send b': 'lost' },
      },
    },
    { after: 'cut', expect: { values: { 1: ['a'] } } },
    {
      after: 'as one',
      expect: { isr: [1, 2, 3], leader: 2, values: { 1: ['a', 'd'] }, promises: { lost: 1 } },
    },
  ],
  breaks: [],
});
