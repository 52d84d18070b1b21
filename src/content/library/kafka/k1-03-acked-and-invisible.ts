import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules PR-2 row 5, PR-6, HW-1, HW-6: writes and reads below min.insync.replicas. Follows the recording named/below-
 * min.
 */
export const scenario = defineScenario({
  id: 'acked-and-invisible',
  number: 'K1.3',
  chapter: 'Committing records',
  title: 'Below min.insync.replicas, acks=1 writes are not readable',
  summary:
    'When the ISR is too small, acks=all writes are rejected. Writes with acks=1 are acknowledged, but consumers cannot see them.',
  level: 'intermediate',
  keywords: [
    'consumer stuck',
    'under min ISR',
    'UnderMinIsrPartitionCount',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'delivery.timeout.ms',
    'KAFKA-15583',
    'KIP-966',
    'consumer receives nothing',
    'visibility',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The high watermark does not advance while the ISR is too small',
      href: 'https://github.com/apache/kafka/pull/14594',
    },
    { of: 'recording', run: 'named/below-min' },
    { of: 'proposal', id: 'KAFKA-15583' },
    { of: 'proposal', id: 'KIP-966' },
  ],
  covers: ['below the minimum ISR'],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster(),
  opensAt: 'all',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'crash', node: 3 },
      beat: {
        label: 'crash',
        name: 'Both followers crash',
        text: 'Brokers 2 and 3 crash after “a” is committed.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'ISR shrinks to the leader',
        text: 'The controller fences both followers, and the ISR drops below min.insync.replicas. Broker 2 left last, so it becomes an eligible leader replica (ELR): it is known to have every committed record.',
        subject: { topics: ['isr', 'minIsr', 'controller'] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'all',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'refused',
        name: '“b” is rejected',
        text: 'The leader rejects “b” with NOT_ENOUGH_REPLICAS and does not append it. Retrying is up to the producer, which by default keeps trying for 2 minutes (delivery.timeout.ms).',
      },
      question: {
        ask: 'The ISR is {1}, and min.insync.replicas is 2. What will the leader’s log end offset be after “b” arrives with acks=all?',
        corrects: 'M07',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'the leader appends “b” and keeps it until enough replicas are back',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['c'] },
      beat: {
        label: 'one',
        name: 'Producer sends “c”',
        text: 'Another producer sends “c” with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'accepted',
        name: '“c” is acknowledged',
        text: 'The leader appends “c” at offset 1 and acknowledges it. Only acks=all writes are checked against min.insync.replicas.',
      },
      question: {
        ask: 'The ISR is still {1}. What will happen to “c”, which was sent with acks=1?',
        corrects: 'M04',
        about: { of: 'request', sentAt: 'one' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'min.insync.replicas applies to every write, not just to acks=all',
          },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'not read',
        name: 'Consumer cannot see “c”',
        text: 'A consumer gets only “a”, even though “c” was acknowledged. Since Kafka 3.7, the high watermark does not advance while the ISR is smaller than min.insync.replicas.',
        subject: { topics: ['read', 'highWatermark', 'minIsr'] },
      },
      question: {
        ask: '“c” is acknowledged, and the leader is the only ISR member. What will a consumer get when it reads from offset 0?',
        corrects: 'M05',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a'] },
          {
            answer: ['a', 'c'],
            ifOnly:
              'this is a Kafka release before 3.7, or min.insync.replicas was lowered to 1 just before “c”',
          },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 3_060 },
      beat: {
        label: 'copied',
        name: 'Broker 2 copies “c”',
        text: 'Broker 2 restarts and copies “c” while it is still fenced. The unclean shutdown removes it from the ELR. The high watermark stays at 1, because the ISR is still too small.',
        subject: { topics: ['highWatermark', 'isr', 'minIsr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 492 },
      beat: {
        label: 'proposed',
        name: 'Leader proposes ISR {1, 2}',
        text: 'Broker 2 is unfenced, and the leader asks the controller to add it to the ISR. The high watermark stays at 1, because only the confirmed ISR, {1}, counts toward min.insync.replicas.',
      },
      question: {
        ask: 'Broker 2 has “c”. The leader is about to ask the controller to add broker 2 to the ISR. What will the high watermark be before the response arrives?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          { answer: 2, ifOnly: 'a proposed ISR member counts toward min.insync.replicas' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 38 },
      beat: {
        label: 'visible',
        name: '“c” is committed',
        text: 'The controller confirms the ISR {1, 2}, and the high watermark advances to 2.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “c”',
        text: 'A consumer can finally read “c”. If broker 1 had been lost before broker 2 copied “c”, an acknowledged record would have disappeared without ever being readable.',
      },
    },
  ],
  checks: [
    { after: 'alone', expect: { isr: [1], elr: [2], fenced: [2, 3], highWatermark: 1, leader: 1 } },
    {
      after: 'refused',
      expect: { requests: { all: 'NOT_ENOUGH_REPLICAS' }, logEndOffset: { 1: 1 } },
    },
    {
      after: 'accepted',
      expect: { requests: { one: 'acknowledged' }, logEndOffset: { 1: 2 }, highWatermark: 1 },
    },
    { after: 'not read', expect: { readValues: ['a'] } },
    { after: 'copied', expect: { logEndOffset: { 2: 2 }, isr: [1], elr: [], highWatermark: 1 } },
    { after: 'proposed', expect: { isr: [1], maximalIsr: [1, 2], highWatermark: 1 } },
    { after: 'visible', expect: { isr: [1, 2], maximalIsr: null, highWatermark: 2 } },
    { after: 'read', expect: { readValues: ['a', 'c'] } },
  ],
  breaks: [],
});
