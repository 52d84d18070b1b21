import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Both followers lose power before flushing anything, as in the first event order of the linked
 * article. Rules RG-4, RG-8, FN-3, EX-2.
 */
export const scenario = defineScenario({
  id: 'not-on-disk',
  number: 'K6.10',
  chapter: 'Producer guarantees',
  title: 'Replication protects records that were never flushed to disk',
  summary:
    'Two brokers lose power and all their unflushed records. No data is lost, because they must catch up before rejoining the ISR.',
  level: 'intermediate',
  keywords: [
    'fsync',
    'page cache',
    'power failure',
    'durability',
    'unclean shutdown',
    'acks=all',
    'ELR',
    'KIP-966',
    'flush.messages',
    'log.flush.interval.messages',
    'persistence',
    'memory',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The debate about fsync and unflushed records',
      href: 'https://jack-vanlightly.com/blog/2023/4/24/why-apache-kafka-doesnt-need-fsync-to-be-safe',
    },
    { of: 'recording', run: 'named/elr-unclean-restart' },
    { of: 'proposal', id: 'KIP-966' },
  ],
  internals: ['eligibleLeaderReplicas', 'savedState'],
  config: kafkaCluster(),
  opensAt: 'acked',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Brokers write records to the page cache and let the operating system decide when to flush them to disk.',
    subject: { topics: ['isr', 'disk'] },
  },
  steps: [
    {
      command: { type: 'produce', acks: 'all', values: ['a', 'b', 'c'] },
      beat: {
        label: 'send',
        name: 'Producer sends three records',
        text: 'A producer sends three records with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'acked',
        name: 'Acknowledged without a flush',
        text: 'The leader acknowledges the records once all three brokers have them in memory. No broker waits for a flush to disk.',
        subject: { topics: ['produce', 'disk'] },
      },
    },
    { command: { type: 'advanceClock', ms: 991 } },
    {
      command: { type: 'crash', node: 2, keep: 0 },
      beat: {
        label: 'not on disk',
        name: 'Broker 2 loses power',
        text: 'Broker 2 loses power, and its log is now empty. None of its records had been flushed to disk.',
        subject: { topics: ['disk', 'truncation'], brokers: [2] },
      },
      question: {
        ask: 'The records were acknowledged with acks=all one second ago. If broker 2 loses power now, what is its log end offset in the worst case?',
        corrects: 'M13',
        about: { of: 'logEndOffset', broker: 2 },
        choices: [
          { answer: 0 },
          { answer: 3, ifOnly: 'brokers flush every record to disk before it is acknowledged' },
        ],
      },
    },
    {
      command: { type: 'crash', node: 3, keep: 0 },
      beat: {
        label: 'power cut',
        name: 'Broker 3 loses power',
        text: 'Broker 3 is in the same rack and loses power too. Both followers now have empty logs.',
        subject: { topics: ['disk', 'truncation'], brokers: [2, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'The ISR shrinks to {1}',
        text: 'Both followers’ sessions expire, and the ISR shrinks to {1}. Broker 3 left last, so it becomes an eligible leader replica (ELR). The controller does not know yet that broker 3 has lost its records.',
        subject: { topics: ['heartbeats', 'isr', 'controller'] },
      },
    },
    {
      command: { type: 'start', node: 3 },
      beat: {
        label: 'start 3',
        name: 'Broker 3 restarts',
        text: 'Power is restored, and broker 3 restarts.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_020 },
      beat: {
        label: 'distrusted',
        name: 'Broker 3 leaves the ELR',
        text: 'Broker 3 registers without a clean-shutdown marker, so the controller removes it from the ELR. After a crash, a broker’s log cannot be trusted to be complete.',
        subject: { topics: ['controller'], brokers: [3] },
      },
      question: {
        ask: 'Broker 3 is in the ELR. Which brokers will be in the ELR after it registers following its crash?',
        about: { of: 'elr' },
        choices: [
          { answer: [] },
          {
            answer: [3],
            ifOnly: 'the controller trusts a broker’s log after an unclean shutdown',
          },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'copied',
        name: 'Both followers catch up',
        text: 'Both followers fetch the three records again and rejoin the ISR. They had to catch up first, even though they were in sync before the crash.',
      },
    },
    {
      command: { type: 'crash', node: 1, keep: 0 },
      beat: {
        label: 'third',
        name: 'The leader loses power',
        text: 'Now broker 1 loses power, and its entire log is gone too.',
        subject: { topics: ['disk', 'truncation'], brokers: [1] },
      },
    },
    { command: { type: 'advanceClock', ms: 12_000 } },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'No record is lost',
        text: 'Broker 2 takes over, and a consumer reads all three records. Kafka relies on replication and on not trusting crashed brokers. That can fail if every ISR and ELR member crashes at the same time, as in K5.11.',
      },
      question: {
        ask: 'Each broker has lost its entire log once, but never all three at the same time. What will a consumer read?',
        corrects: 'M13',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'b', 'c'] },
          {
            answer: [],
            ifOnly: 'an acknowledged record is safe only after being flushed to disk',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'acked', expect: { requests: { send: 'acknowledged' }, highWatermark: 3 } },
    { after: 'power cut', expect: { logEndOffset: { 1: 3, 2: 0, 3: 0 }, isr: [1, 2, 3] } },
    { after: 'alone', expect: { isr: [1], elr: [3], fenced: [2, 3] } },
    { after: 'distrusted', expect: { elr: [], isr: [1], logEndOffset: { 3: 0 } } },
    {
      after: 'copied',
      expect: { isr: [1, 2, 3], logEndOffset: { 1: 3, 2: 3, 3: 3 }, highWatermark: 3 },
    },
    { after: 'read', expect: { leader: 2, readValues: ['a', 'b', 'c'], promises: { lost: 0 } } },
  ],
  breaks: [],
});
