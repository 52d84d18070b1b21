import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Broker 1 loses power before “c” is flushed to disk. Rules PR-2 row 5, PR-7, PR-8, RG-4, ELR-5,
 * RG-8.
 */
export const scenario = defineScenario({
  id: 'the-default-pair',
  number: 'K6.4',
  chapter: 'Producer guarantees',
  title: 'acks=all can lose data with min.insync.replicas=1',
  summary:
    'With the default settings, acks=all waits for the whole ISR. If that is only the leader, one power failure can lose an acknowledged record.',
  level: 'intermediate',
  keywords: [
    'data loss',
    'default configuration',
    'durability',
    'acks=1',
    'power failure',
    'page cache',
    'fsync',
    'last known leader',
    'guarantee',
    'recommended settings',
    'prevent data loss',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The producer’s default for acks changed',
      href: 'https://github.com/confluentinc/librdkafka/pull/2132',
    },
    {
      of: 'case',
      title: 'The ISR shrinks to the leader, then the leader is lost',
      href: 'https://aphyr.com/posts/293-jepsen-kafka',
    },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster({ minIsr: 1 }),
  opensAt: 'both sent',
  start: {
    label: 'start',
    name: 'The default settings',
    text: 'Kafka’s defaults are acks=all for producers and min.insync.replicas=1 for topics. The producer default dates from Kafka 3.0. All three brokers are in the ISR.',
  },
  steps: [
    {
      command: { type: 'produce', acks: '1', values: ['a'] },
      beat: {
        label: 'send a',
        name: '“a” is sent with acks=1',
        text: 'One producer sends “a” with acks=1.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: '“b” is sent with acks=all',
        text: 'At the same time, another producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'both sent',
        name: 'The leader appends both',
        text: 'The leader appends both records. It sends “a” to the followers, whose fetch requests were already waiting. For acks=1, the leader’s own copy is enough.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'ack a',
        name: 'Only “a” is acknowledged',
        text: 'After 4 ms, “a” is acknowledged but “b” is still pending. No follower has “b” yet. Even with min.insync.replicas=1, acks=all waits for all three members of the ISR.',
      },
      question: {
        ask: 'The leader has appended “b”, and min.insync.replicas is 1. What will the status of the acks=all request be after 4 ms?',
        corrects: 'M03',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly: 'acks=all waits for only as many brokers as min.insync.replicas requires',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 12 },
      beat: {
        label: 'ack b',
        name: '“b” is acknowledged',
        text: 'The leader acknowledges “b” once all three brokers have it. Each follower confirms its copy by sending its next fetch request.',
      },
    },
    { command: { type: 'advanceClock', ms: 984 } },
    { command: { type: 'crash', node: 2 } },
    { command: { type: 'crash', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'alone',
        name: 'Both followers crash',
        text: 'Brokers 2 and 3 crash, and the ISR shrinks to {1}. The leader alone satisfies min.insync.replicas, so neither follower becomes an eligible leader replica (ELR).',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'The producer sends “c”, again with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'ack c',
        name: '“c” has only one copy',
        text: 'The leader acknowledges “c” although no other broker has a copy. With only the leader in the ISR, acks=all is no safer than acks=1. The high watermark advances to 3.',
      },
      question: {
        ask: 'The producer and the topic use the default settings, and the ISR is {1}. What will happen to the request for “c”?',
        corrects: 'M12',
        about: { of: 'request', sentAt: 'send c' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'min.insync.replicas defaults to 2' },
          { answer: 'pending', ifOnly: 'acks=all also waits for replicas outside the ISR' },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “c”',
        text: 'A consumer reads “a”, “b” and “c”.',
      },
    },
    {
      command: { type: 'crash', node: 1, keep: 2 },
      beat: {
        label: 'power cut',
        name: 'The leader loses power',
        text: 'Broker 1 loses power before “c” is flushed to disk. The record was only in the page cache. An acknowledgement does not mean that a record is on disk.',
        subject: { topics: ['disk', 'truncation'], brokers: [1] },
      },
    },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'led again',
        name: 'Broker 1 returns without “c”',
        text: 'Broker 1 restarts without “c” and becomes the leader again. The crash removes it from the ELR, but no other broker is eligible, so the controller falls back to the last known leader.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'lost',
        name: '“c” is lost',
        text: 'The consumer now finds only “a” and “b”. Record “c” is lost, although it was acknowledged with acks=all and consumed. With min.insync.replicas=2, the leader would have rejected the write instead.',
      },
      question: {
        ask: 'Record “c” was acknowledged with acks=all and has already been consumed. What will a consumer read now that broker 1 is the leader again?',
        corrects: 'M38',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'b'] },
          {
            answer: ['a', 'b', 'c'],
            ifOnly:
              'a replication factor of 3 guarantees three copies of every acknowledged record',
          },
        ],
      },
    },
  ],
  checks: [
    {
      after: 'ack a',
      expect: {
        requests: { 'send a': 'acknowledged', 'send b': 'pending' },
        isr: [1, 2, 3],
        highWatermark: 0,
      },
    },
    { after: 'ack b', expect: { requests: { 'send b': 'acknowledged' }, highWatermark: 2 } },
    { after: 'alone', expect: { isr: [1], elr: [], fenced: [2, 3] } },
    {
      after: 'ack c',
      expect: {
        requests: { 'send c': 'acknowledged' },
        highWatermark: 3,
        logEndOffset: { 1: 3, 2: 2, 3: 2 },
      },
    },
    { after: 'read', expect: { readValues: ['a', 'b', 'c'] } },
    { after: 'led again', expect: { leader: 1, isr: [1], logEndOffset: { 1: 2 } } },
    { after: 'lost', expect: { readValues: ['a', 'b'], requests: { 'send c': 'lost' } } },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: 'led again' },
    { invariant: 'ackedAllDurable', at: 'led again' },
    { invariant: 'isrHoldsCommitted', at: 'led again' },
    { invariant: 'uncleanExclusion', at: 'led again' },
  ],
});
