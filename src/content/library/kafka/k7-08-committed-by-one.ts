import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** The rule changed by KAFKA-15583, which is part of KIP-966. */
export const scenario = defineScenario({
  id: 'committed-by-one',
  number: 'K7.8',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'The high watermark advances below min.insync.replicas',
  summary:
    'Before Kafka 3.7, a leader could commit acks=1 records below min.insync.replicas. A consumer reads a record that is later lost.',
  level: 'advanced',
  keywords: [
    'data loss',
    'inconsistent reads',
    'strict min ISR',
    'acks=1',
    'ELR',
    'UnderMinIsrPartitionCount',
    'KAFKA-15583',
    'KIP-966',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Acknowledged records stay invisible below min.insync.replicas',
      href: 'https://github.com/apache/kafka/pull/14594',
    },
    { of: 'recording', run: 'generations/3.6.2/below-min' },
    { of: 'proposal', id: 'KAFKA-15583' },
    { of: 'proposal', id: 'KIP-966' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('strictMinIsr', { brokers: [1, 2] }),
  opensAt: 'alone',
  start: {
    label: 'start',
    name: 'Committing before Kafka 3.7',
    text: 'Before Kafka 3.7, the high watermark could advance while the ISR was below min.insync.replicas. This scenario simulates Kafka 4.4 without the fix. There are two brokers, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'pause', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'Broker 2 moves to the ELR',
        text: 'Broker 2 freezes and is fenced, and the ISR shrinks to {1}. The controller makes broker 2 an eligible leader replica (ELR), assuming that nothing more can be committed without it.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: 'The leader commits alone',
        text: 'The leader commits “a”, an acks=1 write, on its own. The high watermark advances to 1. Broker 2 is still in the ELR, but it no longer has every committed record.',
      },
      question: {
        ask: 'The ISR is {1}, and min.insync.replicas is 2. What will the high watermark be after the leader appends “a” at offset 0?',
        corrects: 'M05',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 0,
            ifOnly:
              'the high watermark stops advancing below min.insync.replicas, as it has since Kafka 3.7',
          },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read a',
        name: 'Consumer reads “a”',
        text: 'A consumer reads “a” at offset 0.',
      },
    },
    { command: { type: 'crash', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1 crashes, and the partition goes offline. Broker 2 is in the ELR, so it can be elected when it comes back.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'elected',
        name: '“a” is lost',
        text: 'Broker 2 resumes and wins a clean election without “a”.',
      },
    },
    { command: { type: 'advanceClock', ms: 2_000 } },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'b',
        name: 'Offset 0 is reused',
        text: 'Broker 2 appends “b” at offset 0 and commits it on its own.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read b',
        name: 'Consumer reads “b”',
        text: 'The consumer now reads “b” at offset 0, where it read “a” before. Since Kafka 3.7 (KAFKA-15583), the high watermark does not advance below min.insync.replicas, so “a” would never have been visible. The ELR (KIP-966) depends on that guarantee.',
      },
    },
  ],
  checks: [
    { after: 'alone', expect: { isr: [1], elr: [2], fenced: [2] } },
    { after: 'committed', expect: { highWatermark: 1, logEndOffset: { 1: 1, 2: 0 } } },
    { after: 'read a', expect: { readValues: ['a'] } },
    { after: 'nobody', expect: { leader: null, isr: [], elr: [1, 2] } },
    { after: 'elected', expect: { leader: 2, isr: [2], logEndOffset: { 2: 0 } } },
    { after: 'b', expect: { highWatermark: 1, values: { 1: ['a'], 2: ['b'] } } },
    { after: 'read b', expect: { readValues: ['b'] } },
  ],
  breaks: [
    { invariant: 'highWatermarkNeedsMinIsr', at: 'committed' },
    { invariant: 'isrHoldsCommitted', at: 'committed' },
    { invariant: 'noCommittedLoss', at: 'elected' },
    { invariant: 'consistentRead', at: 'b' },
  ],
});
