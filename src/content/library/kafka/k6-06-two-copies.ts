import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The producer is not idempotent, and the leader crashes after replicating a record but before
 * acknowledging it. Rules ID-1, FN-3, EL-3, HW-4.
 */
export const scenario = defineScenario({
  id: 'two-copies',
  number: 'K6.6',
  chapter: 'Producer guarantees',
  title: 'A retry without idempotence creates a duplicate',
  summary:
    'The leader crashes after replicating a record but before acknowledging it. The producer retries, and the record is stored twice.',
  level: 'beginner',
  keywords: [
    'duplicates',
    'duplicate messages',
    'at-least-once',
    'retries',
    'leader failover',
    'enable.idempotence',
    'KIP-98',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'An error after the append causes duplicates',
      href: 'https://kafka-options-explorer.conduktor.io/exception/NotEnoughReplicasAfterAppendException/',
    },
    { of: 'recording', run: 'named/leader-crash' },
    { of: 'proposal', id: 'KIP-98' },
  ],
  config: kafkaCluster(),
  opensAt: 'copied',
  start: {
    label: 'start',
    name: 'Idempotence is disabled',
    text: 'This producer uses acks=all with enable.idempotence=false. Its batches carry no sequence numbers. All three brokers are in the ISR, and min.insync.replicas is 2.',
  },
  steps: [
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: { label: 'send a', name: 'Producer sends “a”', text: 'The producer sends “a”.' },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'copied',
        name: '“a” is replicated',
        text: 'All three brokers have “a”, but the leader does not know that yet. The fetch requests that would confirm it are still 1 ms away.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1 crashes before it can acknowledge “a”. The producer sees only a broken connection, so it cannot tell whether the record was stored.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'elected',
        name: 'Broker 2 commits “a”',
        text: 'Broker 2 becomes the leader and commits “a”. The high watermark advances to 1 when broker 3 fetches. The producer still does not know that its write succeeded.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: {
        label: 'retry',
        name: 'Producer retries “a”',
        text: 'The producer finds the new leader and sends “a” again. Without an acknowledgement, retrying is the only way to make sure that the record is stored.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'ack',
        name: '“a” is appended again',
        text: 'Broker 2 appends a second copy of “a” at offset 1 and acknowledges it. Nothing in the request identifies it as a retry.',
      },
      question: {
        ask: 'Broker 2 already has “a” at offset 0, and the producer retries without a sequence number. Which offset will the retry get?',
        corrects: 'M15',
        about: { of: 'offset', sentAt: 'retry' },
        choices: [
          { answer: 1 },
          { answer: 0, ifOnly: 'the producer is idempotent and numbers its batches' },
          { answer: 'none', ifOnly: 'the broker rejects any record that it already has' },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads a duplicate',
        text: 'A consumer reads “a” twice. This is at-least-once delivery. Scenario K6.7 shows the same failure with idempotence enabled.',
      },
      question: {
        ask: 'The producer meant to write “a” once and received one acknowledgement. What will a consumer read?',
        corrects: 'M15',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'a'] },
          { answer: ['a'], ifOnly: 'one acknowledgement always means exactly one copy in the log' },
        ],
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'back',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 restarts with the first “a” and replicates the second. All three logs now contain the duplicate.',
      },
    },
  ],
  checks: [
    {
      after: 'copied',
      expect: {
        logEndOffset: { 1: 1, 2: 1, 3: 1 },
        highWatermark: 0,
        requests: { 'send a': 'pending' },
      },
    },
    { after: 'crash', expect: { requests: { 'send a': 'unknown' } } },
    { after: 'elected', expect: { leader: 2, leaderEpoch: 1, highWatermark: 1, isr: [2, 3] } },
    {
      after: 'ack',
      expect: {
        requests: { retry: 'acknowledged', 'send a': 'unknown' },
        offsets: { 'send a': 0, retry: 1 },
        values: { 2: ['a', 'a'], 3: ['a', 'a'] },
      },
    },
    { after: 'read', expect: { readValues: ['a', 'a'] } },
    { after: 'back', expect: { isr: [1, 2, 3], values: { 1: ['a', 'a'] } } },
  ],
  breaks: [],
});
