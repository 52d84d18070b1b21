import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules ST-4, SH-3, AP-1: the leader does not propose an ISR change while another one is in flight. */
export const scenario = defineScenario({
  id: 'one-at-a-time',
  number: 'K2.10',
  chapter: 'Leaving the ISR',
  title: 'Only one ISR change can be in flight',
  summary:
    'A second follower falls behind while an AlterPartition request is delayed. The leader cannot remove it until that request completes.',
  level: 'advanced',
  keywords: [
    'slow controller',
    'overloaded controller',
    'pending shrink',
    'high watermark stuck',
    'under min ISR',
    'IsrShrinksPerSec',
    'replica.lag.time.max.ms',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Slow changes of the ISR, one at a time',
      href: 'https://github.com/linkedin/kafka/pull/386',
    },
  ],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'asked',
  start: {
    label: 'start',
    name: 'Lag limit of 10 s',
    text: 'Here replica.lag.time.max.ms is 10 s, so the leader checks for lagging followers every 5 s. min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'setLink', from: 3, to: 1, state: 'cut' } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 9_440 },
      beat: {
        label: 'cut 3',
        name: 'Broker 3’s fetches are lost',
        text: 'After “a” is committed, broker 3’s fetches stop reaching the leader. Only brokers 1 and 2 have “b”, so the high watermark stays at 1.',
        subject: { topics: ['network', 'highWatermark'] },
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'open', delayMs: 18_000 },
    },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'asked',
        name: 'Leader proposes ISR {1, 2}',
        text: 'The leader asks the controller to remove broker 3 from the ISR. The controller is overloaded and will not process the request for another 18 s.',
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'open', delayMs: null },
    },
    { command: { type: 'setLink', from: 2, to: 1, state: 'cut' } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 40 },
      beat: {
        label: 'cut 2',
        name: 'Broker 2’s fetches are lost',
        text: 'Broker 2’s fetches now stop reaching the leader as well. The next record, “c”, is stored only on the leader.',
        subject: { topics: ['network', 'produce'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 14_400 },
      beat: {
        label: 'no request',
        name: 'Second shrink has to wait',
        text: 'Broker 2 exceeds the lag limit too, but the leader cannot ask to remove it. The first AlterPartition request is still in flight, three ISR checks after it was sent.',
        subject: { topics: ['lag', 'alterPartition'] },
      },
      question: {
        ask: 'The request to remove broker 3 will still be pending in 15 s, and by then broker 2 will be out of sync too. What will the ISR be?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1],
            ifOnly: 'the leader can send a second request while the first is pending',
          },
          {
            answer: [1, 2],
            ifOnly: 'the first request was accepted and broker 2 has kept up',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_100 },
      beat: {
        label: 'answered',
        name: 'First shrink completes',
        text: 'The controller finally confirms the ISR {1, 2}, and the high watermark advances to 2. That commits “b” but not “c”. Broker 2 is still in the ISR, long after its last successful fetch.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
      question: {
        ask: 'The controller is about to confirm the ISR {1, 2}. The leader’s log end offset is 3, and broker 2’s is 2. What will the high watermark be?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          { answer: 3, ifOnly: 'the high watermark ignores ISR members that are out of sync' },
          { answer: 1, ifOnly: 'the leader is still waiting for broker 3' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_950 },
      beat: {
        label: 'second',
        name: 'Broker 2 leaves the ISR',
        text: 'The next ISR check removes broker 2, a full 20 s after it was disconnected. Normally this takes at most 15 s. The ISR is now smaller than min.insync.replicas, so “c” stays uncommitted.',
      },
    },
  ],
  checks: [
    { after: 'cut 3', expect: { logEndOffset: { 1: 2, 2: 2, 3: 1 }, highWatermark: 1 } },
    { after: 'asked', expect: { isr: [1, 2, 3], inFlight: ['AlterPartition'] } },
    { after: 'cut 2', expect: { logEndOffset: { 1: 3, 2: 2, 3: 1 }, highWatermark: 1 } },
    { after: 'no request', expect: { isr: [1, 2, 3], partitionEpoch: 0, fenced: [] } },
    { after: 'answered', expect: { isr: [1, 2], partitionEpoch: 1, highWatermark: 2 } },
    { after: 'second', expect: { isr: [1], elr: [2], partitionEpoch: 2, highWatermark: 2 } },
  ],
  breaks: [],
});
