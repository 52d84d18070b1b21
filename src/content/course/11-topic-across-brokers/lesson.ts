import { defineScenario } from '#lessons/scenario';
import { clusterWith, send } from '../cluster';

/** Lesson 11. The replica lists are windows on a ring of brokers, as Kafka places them (MP-1). */
export const scenario = defineScenario({
  id: 'topic-across-brokers',
  number: '11',
  chapter: 'The course',
  title: 'A topic is spread over the brokers',
  summary:
    'Each partition has its own replicas and its own leader. A record’s key decides which partition it goes to.',
  level: 'beginner',
  keywords: [
    'multiple partitions',
    'how many partitions per broker',
    'num.partitions',
    'several topics',
    'replica placement',
    'replica assignment',
    'partitioner',
    'partition key',
    'murmur2',
    'ordering by key',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'cluster/crash-and-return' }],
  config: clusterWith(
    [1, 2, 3, 4],
    [
      {
        name: 'orders',
        minInsyncReplicas: 2,
        replicas: [
          [1, 2, 3],
          [2, 3, 4],
          [3, 4, 1],
          [4, 1, 2],
        ],
      },
      {
        name: 'audit',
        minInsyncReplicas: 1,
        replicas: [
          [1, 3],
          [2, 4],
        ],
      },
    ],
  ),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Six partitions',
    text: 'You send four records to one topic, and they end up in different logs. A topic is split into partitions, and each is replicated separately. Here each row is a broker, and each column is a partition.',
  },
  steps: [
    { command: send('a', 'alice') },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'key',
        name: 'A key picks the partition',
        text: 'The record “a” has the key alice, which the producer hashes to orders-1. The topic has four partitions, and only this one’s replicas store the record. Broker 1 never sees it.',
        subject: { topics: ['produce'] },
      },
    },
    { command: send('b', 'erin') },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: send('c', 'carol') },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: send('d', 'frank') },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'other keys',
        name: 'Other keys, other leaders',
        text: '“b”, “c” and “d” have three other keys, which hash to other partitions. Other brokers take those writes. This is how a topic outgrows one machine. Each partition counts its own offsets from 0.',
        subject: { topics: ['produce'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: send('e', 'alice'),
      question: {
        ask: 'The record “a” had the key alice. The producer now sends “e” with the same key. Which partition gets it?',
        about: { of: 'recordPartition', value: 'e' },
        choices: [
          { answer: 'orders-1' },
          {
            answer: 'orders-0',
            ifOnly: 'the producer goes through the partitions in turn',
          },
          {
            answer: 'orders-3',
            ifOnly: 'the producer stays with the partition that it used last',
          },
        ],
      },
      beat: {
        label: 'same key',
        name: 'The same key again',
        text: 'The producer chooses orders-1 again. It takes the key’s hash modulo the number of partitions.',
        subject: { topics: ['producer'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'ordered',
        name: 'Order within a partition',
        text: '“e” is stored after “a”, so records with the same key stay in order. Kafka orders records only within a partition. There is no order between “b” and “c”. Adding partitions changes where keys go.',
        subject: { topics: ['produce'] },
      },
    },
    { command: send('f', 'alice', 'audit') },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: send('g', 'bob', 'audit') },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'replicas',
        name: 'A topic with two replicas',
        text: 'The topic audit has its own replication factor, so “f” and “g” get two copies. Every broker leads some partitions and follows others. No broker here holds everything.',
        subject: { topics: ['producer'] },
      },
    },
    { command: { type: 'shutdown', broker: 4 } },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'shutdown',
        name: 'Broker 4 shuts down',
        text: 'Broker 4 shuts down, and the four partitions that it held are under-replicated. Only orders-3 needed a new leader. The partitions orders-0 and audit-0 have no replica there, and stay healthy.',
      },
      question: {
        ask: 'Broker 4 is shutting down. How many of the six partitions will be under-replicated, with fewer ISR members than replicas?',
        about: { of: 'underReplicatedPartitions' },
        choices: [
          { answer: 4 },
          { answer: 1, ifOnly: 'only the partitions that broker 4 leads are affected' },
          { answer: 6, ifOnly: 'every broker holds a replica of every partition' },
          { answer: 0, ifOnly: 'Kafka moves the replicas to other brokers by itself' },
        ],
      },
    },
  ],
  tryIt: {
    question: 'Do more partitions spread the load?',
    explanation:
      'All records with one key go to one partition, so three keys can fill three partitions at most.',
    config: clusterWith(
      [1, 2, 3, 4],
      [{ name: 'orders', minInsyncReplicas: 2, partitions: 2, replicationFactor: 3 }],
    ),
    commands: [
      { type: 'send', client: 'producer', value: 'a', key: 'alice' },
      { type: 'send', client: 'producer', value: 'b', key: 'alice' },
      { type: 'send', client: 'producer', value: 'c', key: 'carol' },
      { type: 'send', client: 'producer', value: 'd', key: 'heidi' },
      { type: 'advanceClock', ms: 600 },
    ],
    slider: {
      label: 'Partitions of the topic:',
      varies: { of: 'setting', name: 'kafka.partitions' },
      unit: 'count',
      from: 2,
      to: 6,
      step: 1,
      start: 3,
    },
    switch: {
      label: 'Different keys',
      varies: { of: 'count', commands: [2, 3] },
      options: [
        { value: '2', name: '3' },
        { value: '0', name: '1' },
      ],
    },
    outcome: 'usedPartitions',
    regions: [
      {
        name: 'All are used',
        headline: 'The keys spread the records over every partition.',
        when: [{ measure: 'emptyPartitions', max: 0 }],
      },
      {
        name: 'Some stay empty',
        headline: 'The records go to only {outcome} of the {value} partitions.',
        tone: 'warn',
      },
    ],
    shows: { at: 'end' },
    subject: { topics: ['producer'] },
  },
  conclusion: {
    takeaway:
      'Records stay in order only within a partition, so give related records the same key. Every partition has its own replicas, leader and ISR.',
    challenge: {
      task: 'Take the partition audit-1 offline. Then give every partition a leader again.',
      hint: 'Stop brokers 2 and 4, which hold the two replicas of audit-1, and run the clock after each. Then restart the one that you stopped last.',
      success:
        'audit-1 was offline, and has a leader again. Each partition elects its leader among its own replicas, so no other broker could take over.',
      from: 'replicas',
      // Differs from the limit of release 0.3, by which released-goals.ts recognizes attempts at its challenge.
      waitMs: 150_000,
      goal: [
        { of: 'state', expect: { partitions: { 'audit-1': { leader: null } } } },
        { of: 'state', expect: { counts: { offlinePartitions: 0 } } },
      ],
    },
    related: ['raising-the-replication-factor', 'rack-aware-placement'],
  },
  checks: [
    { after: 'start', expect: { leaderCounts: { 1: 2, 2: 2, 3: 1, 4: 1 } } },
    {
      after: 'key',
      expect: {
        callbacks: { a: 'acknowledged' },
        partitions: { 'orders-1': { values: { 1: [], 2: ['a'], 3: ['a'], 4: ['a'] } } },
      },
    },
    {
      after: 'other keys',
      expect: {
        partitions: {
          'orders-0': { values: { 1: ['b'] } },
          'orders-2': { values: { 3: ['c'] } },
          'orders-3': { values: { 4: ['d'] } },
        },
      },
    },
    {
      after: 'ordered',
      expect: { partitions: { 'orders-1': { values: { 2: ['a', 'e'] }, highWatermark: 2 } } },
    },
    {
      after: 'replicas',
      expect: {
        partitions: {
          'audit-0': { values: { 1: ['g'], 3: ['g'] } },
          'audit-1': { values: { 2: ['f'], 4: ['f'] } },
        },
      },
    },
    {
      after: 'shutdown',
      expect: {
        counts: { underReplicatedPartitions: 4, imbalancedPartitions: 1 },
        partitions: {
          'orders-0': { isr: [1, 2, 3] },
          'orders-3': { leader: 1 },
          'audit-0': { isr: [1, 3] },
        },
      },
    },
  ],
  breaks: [],
});
