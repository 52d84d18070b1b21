import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules ST-3, ST-4, AP-1, HW-6. Follows the recording named/controller-paused, including its timeouts. */
export const scenario = defineScenario({
  id: 'no-answer',
  number: 'K2.4',
  chapter: 'Leaving the ISR',
  title: 'The ISR cannot shrink while the controller is unavailable',
  summary:
    'A leader cannot shrink the ISR on its own. While the controller is frozen, acks=all writes keep waiting for a stalled follower.',
  level: 'intermediate',
  keywords: [
    'controller down',
    'producer stuck',
    'high watermark stuck',
    'pending shrink',
    'maximal ISR',
    'AlterPartition',
    'KIP-497',
    'KAFKA-13091',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/controller-paused' },
    {
      of: 'case',
      title: 'The response to an ISR shrink must advance the high watermark',
      href: 'https://github.com/apache/kafka/pull/11245',
    },
    { of: 'proposal', id: 'KIP-497' },
    { of: 'proposal', id: 'KAFKA-13091' },
  ],
  covers: ['lost AlterPartition response'],
  internals: ['partitionEpoch'],
  config: kafkaCluster({
    lagMs: 3_000,
    kafka: { brokerSessionTimeoutMs: 30_000, brokerHeartbeatIntervalMs: 1_000 },
  }),
  opensAt: 'send b',
  start: {
    label: 'start',
    name: 'Lag limit of 3 s',
    text: 'Here replica.lag.time.max.ms is 3 s, so the leader checks for lagging followers every 1.5 s. The session timeout is 30 s.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'pause', node: 3 } },
    {
      command: { type: 'pause', node: 'controller' },
      beat: {
        label: 'pauses',
        name: 'Two processes freeze',
        text: 'Broker 3 and the controller both freeze after “a” is committed.',
      },
    },
    { command: { type: 'advanceClock', ms: 750 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'waits',
        name: '“b” waits for broker 3',
        text: 'Broker 3 is still in the ISR but has not fetched “b”. Brokers 1 and 2 have the record, but the high watermark stays at 1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'asked',
        name: 'Leader proposes ISR {1, 2}',
        text: 'The leader asks the controller to remove broker 3 from the ISR. Broker 3 has lagged for more than 3 s. The controller is frozen, so the request sits in its queue.',
      },
      question: {
        ask: 'The leader is about to ask the frozen controller to shrink the ISR to {1, 2}. Which ISR will the controller have 3 s from now?',
        corrects: 'M23',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 2],
            ifOnly: 'the leader can change the ISR without the controller’s approval',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_000 },
      beat: {
        label: 'pending',
        name: 'Shrink is still pending',
        text: 'Eight seconds later, the leader is still waiting for all three brokers. Broker 3 could be elected as long as it is in the controller’s ISR, so committing a record without it would be unsafe.',
        subject: { topics: ['alterPartition', 'isr', 'highWatermark'] },
      },
      question: {
        ask: 'Brokers 1 and 2 have “b” at offset 1. What will the high watermark be after another 8 s without a response from the controller?',
        corrects: 'M24',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          { answer: 2, ifOnly: 'an ISR shrink takes effect as soon as the leader requests it' },
        ],
      },
    },
    {
      command: { type: 'resume', node: 'controller' },
      beat: {
        label: 'resume',
        name: 'Controller resumes',
        text: 'The controller resumes and finds the AlterPartition request in its queue.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 15 },
      beat: {
        label: 'granted',
        name: 'Controller shrinks the ISR',
        text: 'The controller shrinks the ISR to {1, 2} and increases the partition epoch to 1. The change is still being committed, so the leader and the producer keep waiting.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'released',
        name: '“b” is acknowledged',
        text: 'The controller’s response arrives, and the leader acknowledges “b” after 11 s. The response itself advances the high watermark to 2, without waiting for another fetch.',
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 200 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 resumes, fetches “b” and rejoins the ISR.',
      },
    },
  ],
  checks: [
    { after: 'waits', expect: { logEndOffset: { 1: 2, 2: 2, 3: 1 }, highWatermark: 1 } },
    {
      after: 'asked',
      expect: {
        isr: [1, 2, 3],
        partitionEpoch: 0,
        highWatermark: 1,
        beliefs: { 1: { isr: [1, 2, 3] } },
      },
    },
    {
      after: 'pending',
      expect: { highWatermark: 1, isr: [1, 2, 3], requests: { 'send b': 'pending' } },
    },
    { after: 'granted', expect: { isr: [1, 2], partitionEpoch: 1, highWatermark: 1 } },
    { after: 'released', expect: { highWatermark: 2, requests: { 'send b': 'acknowledged' } } },
    { after: 'back', expect: { isr: [1, 2, 3], partitionEpoch: 2, leaderEpoch: 0 } },
  ],
  breaks: [],
});
