import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bug fixed by KAFKA-7128. Broker 3 receives metadata before broker 2, so it is already the
 * leader when broker 2 first fetches from it. Its responses are held back, which keeps broker 2’s
 * log empty.
 */
export const scenario = defineScenario({
  id: 'behind-the-epoch-start',
  number: 'K7.3',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'A stale high watermark lets an empty replica join the ISR',
  summary:
    'Before Kafka 2.0.1, reaching a new leader’s stale high watermark was enough to join the ISR. An empty replica joins and is elected.',
  level: 'advanced',
  keywords: [
    'data loss',
    'ISR expansion',
    'leader failover',
    'leader epoch start offset',
    'KAFKA-7128',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A follower rejoins the ISR before the new leader recovers its high watermark',
      href: 'https://github.com/apache/kafka/pull/5557',
    },
    { of: 'proposal', id: 'KAFKA-7128' },
  ],
  internals: ['epochCache'],
  config: olderKafka('epochStartCheck', { kafka: { metadataMs: [5, 14, 9] } }),
  opensAt: 'committed',
  start: {
    label: 'start',
    name: 'ISR expansion before 2.0.1',
    text: 'Before Kafka 2.0.1, reaching the leader’s high watermark was enough to join the ISR. A follower did not also have to reach the start of the leader epoch. This scenario simulates Kafka 4.4 without the fix.',
  },
  steps: [
    { command: { type: 'pause', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'fenced',
        name: 'Broker 2 freezes',
        text: 'Broker 2 freezes with an empty log, and the ISR shrinks to {1, 3}.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on brokers 1 and 3 and acknowledged. The leader’s high watermark is 1, but broker 3’s own high watermark is still 0.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1 crashes before it can send the new high watermark to broker 3.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    { command: { type: 'setLink', from: 3, to: 2, state: 'held' } },
    {
      command: { type: 'advanceClock', ms: 8_650 },
      beat: {
        label: 'elected',
        name: 'Broker 3 is elected',
        text: 'The controller elects broker 3, the only remaining ISR member, in epoch 1. Broker 3 has “a”, so nothing is lost yet. Meanwhile, broker 2 has resumed and been unfenced.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 35 },
      beat: {
        label: 'leads',
        name: 'The high watermark is stale',
        text: 'Broker 3 takes over as the leader with a stale high watermark of 0. Its epoch starts at offset 1, just after “a”.',
        subject: { topics: ['leaderEpoch', 'highWatermark'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 15 },
      beat: {
        label: 'admitted',
        name: 'Empty broker 2 joins the ISR',
        text: 'Broker 2 joins the ISR with an empty log. Its fetch offset, 0, matches the leader’s stale high watermark. The fetch response that carries “a” is delayed in the network.',
      },
      question: {
        ask: 'The new leader’s high watermark is 0, and its epoch starts at offset 1. What will the ISR be after the empty broker 2 fetches from offset 0?',
        corrects: 'M22',
        about: { of: 'isr' },
        choices: [
          { answer: [2, 3] },
          {
            answer: [3],
            ifOnly:
              'a follower also has to reach the start of the leader epoch, as required since Kafka 2.0.1',
          },
        ],
      },
    },
    { command: { type: 'advanceClock', ms: 1_000 } },
    {
      command: { type: 'crash', node: 3 },
      beat: {
        label: 'crash 3',
        name: 'Broker 3 crashes',
        text: 'Broker 3 crashes while broker 2’s log is still empty. Broker 2 is the only ISR member that is still running.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        name: '“a” is lost',
        text: 'Broker 2 wins a clean election, and “a” is lost. Since Kafka 2.0.1 (KAFKA-7128), a follower must also reach the start of the leader epoch to join. That covers every record that an earlier leader could have committed.',
      },
    },
  ],
  checks: [
    { after: 'fenced', expect: { isr: [1, 3], fenced: [2] } },
    {
      after: 'committed',
      expect: { highWatermarks: { 1: 1, 3: 0 }, promises: { acknowledged: 1 } },
    },
    { after: 'elected', expect: { leader: 3, isr: [3], elr: [1], fenced: [1] } },
    { after: 'leads', expect: { beliefs: { 3: { leader: 3 } }, highWatermarks: { 3: 0 } } },
    { after: 'admitted', expect: { isr: [2, 3], elr: [], logEndOffset: { 2: 0, 3: 1 } } },
    { after: 'lost', expect: { leader: 2, isr: [2], logEndOffset: { 2: 0 } } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'admitted' },
    { invariant: 'noCommittedLoss', at: 'lost' },
    { invariant: 'ackedAllDurable', at: 'lost' },
  ],
});
