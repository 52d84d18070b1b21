import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** The new leader’s log grows past the consumer’s position, so only the leader epoch reveals the truncation. */
export const scenario = defineScenario({
  id: 'consumer-after-unclean-election',
  number: 'K9.4',
  chapter: 'Clients, reassignment and retention',
  title: 'A consumer after an unclean leader election',
  summary:
    'An unclean election replaces a record that a consumer has read. The consumer detects this and goes back to where the logs diverge.',
  level: 'advanced',
  keywords: [
    'data loss',
    'log truncation',
    'LogTruncationException',
    'OffsetsForLeaderEpoch',
    'auto.offset.reset',
    'unclean.leader.election.enable',
    'KIP-320',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'clients/consumer-unclean-election' },
    { of: 'proposal', id: 'KIP-320' },
  ],
  config: {
    ...kafkaCluster({ brokers: [1, 2], minIsr: 1, kafka: { uncleanLeaderElection: true } }),
    clients: {
      producers: [{ client: 'producer' }],
      consumers: [{ client: 'consumer', config: { 'auto.offset.reset': 'latest' }, polling: true }],
    },
  },
  opensAt: 'replaced',
  start: {
    label: 'start',
    name: 'Unclean election is enabled',
    text: 'This topic has two replicas, min.insync.replicas=1 and unclean leader election enabled. The consumer uses the default, auto.offset.reset=latest.',
  },
  steps: [
    { command: { type: 'advanceClock', ms: 50 } },
    { command: { type: 'send', client: 'producer', value: 'a' } },
    { command: { type: 'advanceClock', ms: 50 } },
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'advanceClock', ms: 3_000 } },
    { command: { type: 'send', client: 'producer', value: 'b' } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'read',
        name: 'The consumer reads “b”',
        text: 'The consumer reads “a” and “b”, but broker 2 shut down before “b” was written. The consumer remembers its position, offset 2, and the leader epoch of the last record it read.',
        subject: { topics: ['read'] },
      },
    },
    { command: { type: 'configureConsumer', client: 'consumer', polling: false } },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'unclean',
        name: 'Broker 2 is elected',
        text: 'Broker 1 crashes, and broker 2 returns and wins an unclean election. Record “b” is lost. Meanwhile, the consumer’s application is busy and does not call poll().',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
    },
    { command: { type: 'send', client: 'producer', value: 'x' } },
    { command: { type: 'send', client: 'producer', value: 'y' } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'replaced',
        name: 'Offset 1 is reused',
        text: 'The new leader stores “x” at offset 1 and “y” at offset 2. The consumer’s position is within the log again, so a fetch from there would not be out of range.',
        subject: { topics: ['produce', 'consumer'] },
      },
    },
    { command: { type: 'poll', client: 'consumer' } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'rewound',
        name: 'The consumer rewinds',
        text: 'The consumer rewinds to offset 1 and reads both “x” and “y”. It asked the new leader where epoch 0 ended and found that the logs diverge there. With auto.offset.reset=none, poll() would throw a LogTruncationException instead.',
        subject: { topics: ['read', 'truncation'] },
      },
      question: {
        ask: 'The consumer is at offset 2 with auto.offset.reset=latest, and it polls again. Which records will it read?',
        about: { of: 'readValues' },
        choices: [
          { answer: ['x', 'y'] },
          {
            answer: ['y'],
            ifOnly:
              'the consumer’s position has no leader epoch, as after a seek() to a plain offset',
          },
          { answer: [], ifOnly: 'a truncation makes the consumer jump to the latest offset' },
        ],
      },
    },
  ],
  checks: [
    { after: 'read', expect: { values: { 1: ['a', 'b'], 2: ['a'] }, positions: { consumer: 2 } } },
    {
      after: 'unclean',
      expect: { leader: 2, scoreboard: { lost: 1 }, callbacks: { b: 'acknowledged' } },
    },
    {
      after: 'replaced',
      expect: { values: { 2: ['a', 'x', 'y'] }, highWatermark: 3, positions: { consumer: 2 } },
    },
    { after: 'rewound', expect: { readValues: ['x', 'y'], positions: { consumer: 3 } } },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: 'unclean' },
    { invariant: 'ackedAllDurable', at: 'unclean' },
    { invariant: 'isrHoldsCommitted', at: 'unclean' },
    { invariant: 'consistentRead', at: 'replaced' },
  ],
});
