import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules EX-2 (second half), BL-2, EX-4; the safe counterpart of K7.3. Metadata reaches broker 3 before broker 2, so
 * broker 3 is already the leader when broker 2 first fetches from it.
 */
export const scenario = defineScenario({
  id: 'start-of-the-epoch',
  number: 'K3.2',
  chapter: 'Rejoining the ISR',
  title: 'A follower must reach the leader epoch’s start to rejoin',
  summary:
    'A new leader’s high watermark can be behind what consumers have read, so a rejoining follower must also reach the epoch’s start offset.',
  level: 'advanced',
  keywords: [
    'ISR expansion',
    'leader epoch start offset',
    'stale high watermark',
    'leader failover',
    'data loss prevention',
    'KAFKA-7128',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Joining before the new leader has recovered its high watermark',
      href: 'https://github.com/apache/kafka/pull/5557',
    },
    { of: 'proposal', id: 'KAFKA-7128' },
  ],
  internals: ['epochCache'],
  config: kafkaCluster({ kafka: { metadataMs: [5, 14, 9] } }),
  opensAt: 'committed',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'pause', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'fenced',
        name: 'Broker 2 leaves the ISR',
        text: 'Broker 2 freezes with two records in its log, and the controller fences it. The ISR shrinks to {1, 3}.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: '“c” is committed',
        text: 'Record “c” is committed on brokers 1 and 3 and acknowledged. The leader’s high watermark is 3. Broker 3’s is still 2, because it has not received another fetch response yet.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read c',
        name: 'Consumer reads “c”',
        text: 'A consumer reads “a”, “b” and “c”.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'Leader crashes',
        text: 'The leader crashes before it can send the new high watermark to broker 3.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    { command: { type: 'setLink', from: 3, to: 2, state: 'held' } },
    {
      command: { type: 'advanceClock', ms: 9_926 },
      beat: {
        label: 'elected',
        name: 'Broker 3 becomes leader',
        text: 'Broker 3 becomes the leader, with an outdated high watermark of 2. Its epoch starts at offset 3, the end of its log. Broker 2 has resumed and will fetch from offset 2.',
        subject: { topics: ['leaderEpoch', 'highWatermark'] },
      },
      question: {
        ask: 'A consumer has already read “c” at offset 2. Broker 3, whose log ends at offset 3, is about to become the leader. What will its high watermark be?',
        corrects: 'M31',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          {
            answer: 3,
            ifOnly: 'the old leader sent its latest high watermark to broker 3 before crashing',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 500 },
      beat: {
        label: 'kept out',
        name: 'Broker 2 cannot rejoin yet',
        text: 'Broker 2 has reached the high watermark but still cannot join the ISR. It must also reach offset 3, where the epoch starts, because earlier records may be committed. The response carrying “c” is held up.',
        subject: { topics: ['isr', 'highWatermark', 'leaderEpoch'], brokers: [2, 3] },
      },
      question: {
        ask: 'The leader’s high watermark is 2, and its epoch starts at offset 3. Broker 2 is about to fetch from offset 2. What will the ISR be?',
        corrects: 'M22',
        about: { of: 'isr' },
        choices: [
          { answer: [3] },
          {
            answer: [2, 3],
            ifOnly:
              'reaching the high watermark is enough, as it was before KAFKA-7128 was fixed in Kafka 2.0.1',
          },
        ],
      },
    },
    {
      command: { type: 'setLink', from: 3, to: 2, state: 'open' },
      beat: {
        label: 'open',
        name: 'Link to broker 2 recovers',
        text: 'The fetch response carrying “c” can now reach broker 2.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'reached',
        name: 'Leader proposes broker 2',
        text: 'Broker 2 appends “c”, and the leader asks the controller to add it to the ISR. Its fetch from offset 3 has reached both the high watermark and the start of the epoch.',
        subject: { topics: ['alterPartition', 'isr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 40 },
      beat: {
        label: 'in',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 rejoins the ISR, and the high watermark returns to 3. With two members, the ISR satisfies min.insync.replicas again.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “c” again',
        text: 'Consumers can read “c” again. Every record that was read before the failover is still there.',
      },
    },
  ],
  checks: [
    { after: 'fenced', expect: { isr: [1, 3], fenced: [2], logEndOffset: { 2: 2 } } },
    {
      after: 'committed',
      expect: { highWatermarks: { 1: 3, 3: 2 }, promises: { acknowledged: 3 } },
    },
    { after: 'read c', expect: { readValues: ['a', 'b', 'c'] } },
    {
      after: 'elected',
      expect: {
        leader: 3,
        leaderEpoch: 1,
        isr: [3],
        highWatermarks: { 3: 2 },
        beliefs: { 3: { leader: 3 } },
        fenced: [1],
      },
    },
    {
      after: 'kept out',
      expect: { isr: [3], maximalIsr: null, logEndOffset: { 2: 2, 3: 3 }, highWatermark: 2 },
    },
    { after: 'reached', expect: { logEndOffset: { 2: 3 }, maximalIsr: [2, 3], highWatermark: 2 } },
    { after: 'in', expect: { isr: [2, 3], maximalIsr: null, highWatermark: 3 } },
    { after: 'read', expect: { readValues: ['a', 'b', 'c'] } },
  ],
  breaks: [],
});
