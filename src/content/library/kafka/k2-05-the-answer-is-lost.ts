import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules ST-3, AP-1, LR-1, LR-7: the controller has changed the ISR, but the leader has no way of knowing. */
export const scenario = defineScenario({
  id: 'the-answer-is-lost',
  number: 'K2.5',
  chapter: 'Leaving the ISR',
  title: 'The AlterPartition response is lost',
  summary:
    'The controller shrinks the ISR, but its response never reaches the leader. The leader stays safe by waiting for the larger ISR.',
  level: 'advanced',
  keywords: [
    'asymmetric network partition',
    'maximal ISR',
    'high watermark stuck',
    'REQUEST_TIMED_OUT',
    'TimeoutException',
    'Cached zkVersion',
    'KIP-497',
    'KAFKA-2729',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The leader that could no longer change the ISR',
      href: 'https://github.com/confluentinc/librdkafka/issues/948',
    },
    { of: 'proposal', id: 'KIP-497' },
    { of: 'proposal', id: 'KAFKA-2729' },
  ],
  covers: ['lost AlterPartition response'],
  internals: ['metadataLog', 'partitionEpoch', 'sessions'],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'granted',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and replica.lag.time.max.ms is 10 s. Two network links are about to fail, each in only one direction.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    {
      command: { type: 'setLink', from: 3, to: 1, state: 'cut' },
      beat: {
        label: 'cut 3',
        name: 'Broker 3’s fetches are lost',
        text: 'After “a” is committed, broker 3’s fetches stop reaching the leader. Its heartbeats reach the controller as usual.',
        subject: { topics: ['network', 'heartbeats'], brokers: [1, 3] },
      },
    },
    { command: { type: 'advanceClock', ms: 600 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'], timeoutMs: 20_000 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all and a request.timeout.ms of 20 s.',
      },
    },
    { command: { type: 'advanceClock', ms: 9_000 } },
    {
      command: { type: 'setLink', from: 'controller', to: 1, state: 'cut' },
      beat: {
        label: 'cut 1',
        name: 'Controller messages are lost',
        text: 'The network now also drops all messages from the controller to the leader. The other direction still works, so broker 1 is not fenced. Record “b” is still waiting for broker 3.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'granted',
        name: 'Controller shrinks the ISR',
        text: 'The controller accepts the leader’s request for the ISR {1, 2}, but the response is lost. The metadata update with partition epoch 1 reaches broker 2, but not the leader.',
        subject: { topics: ['alterPartition', 'isr', 'network'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'waits',
        name: 'Leader waits for broker 3',
        text: 'The leader cannot tell whether the ISR changed, so it keeps waiting for all three brokers. If it wrongly assumed that the shrink had succeeded, it could commit “b” and broker 3 could still be elected without that record.',
        subject: { topics: ['isr', 'highWatermark', 'network'] },
      },
      question: {
        ask: 'The controller’s ISR is {1, 2}, and brokers 1 and 2 have “b”. The leader has received no response. What will its high watermark be in 5 s?',
        corrects: 'M24',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'the leader can act on the controller’s decision before receiving it',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'timed out',
        name: 'Request for “b” times out',
        text: 'After 20 s, the request for “b” fails with REQUEST_TIMED_OUT. The record is not lost: both members of the controller’s ISR have it.',
      },
    },
    {
      command: { type: 'setLink', from: 'controller', to: 1, state: 'open' },
      beat: {
        label: 'open',
        name: 'Controller link is restored',
        text: 'Messages from the controller can reach the leader again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'settled',
        name: 'Leader applies the new ISR',
        text: 'The metadata update reaches the leader, and the high watermark advances to 2. The leader adopts the ISR {1, 2} and drops its pending request. With ZooKeeper, a leader could stay stuck like this until it was restarted.',
        subject: { topics: ['metadata', 'highWatermark'], brokers: [1] },
      },
      question: {
        ask: 'The leader never got a response, but a metadata update with the ISR {1, 2} is about to reach it. What will the high watermark be then?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          {
            answer: 1,
            ifOnly: 'only an AlterPartition response can complete a pending ISR change',
          },
        ],
      },
    },
  ],
  checks: [
    {
      after: 'cut 1',
      expect: { logEndOffset: { 1: 2, 2: 2, 3: 1 }, highWatermark: 1, isr: [1, 2, 3] },
    },
    {
      after: 'granted',
      expect: {
        isr: [1, 2],
        partitionEpoch: 1,
        fenced: [],
        beliefs: { 1: { isr: [1, 2, 3] } },
        highWatermark: 1,
      },
    },
    { after: 'waits', expect: { highWatermark: 1, beliefs: { 1: { isr: [1, 2, 3] } } } },
    {
      after: 'timed out',
      expect: { requests: { 'send b': 'REQUEST_TIMED_OUT' }, logEndOffset: { 1: 2, 2: 2 } },
    },
    {
      after: 'settled',
      expect: { highWatermark: 2, beliefs: { 1: { isr: [1, 2] } }, partitionEpoch: 1, leader: 1 },
    },
  ],
  breaks: [],
});
