import { defineScenario } from '#lessons/scenario';
import { clusterWith, send } from '../cluster';

/** Lesson 12. Broker 2 has a different role in each partition. Rules MP-8 and MP-14. */
export const scenario = defineScenario({
  id: 'one-crash-many-partitions',
  number: '12',
  chapter: 'The course',
  title: 'One crash, many partitions',
  summary:
    'One broker crashes. Some keys never notice, some wait for the failover, and some are blocked until it returns.',
  level: 'intermediate',
  keywords: [
    'offline partitions',
    'OfflinePartitionsCount',
    'partial outage',
    'some keys fail',
    'partition key',
    'replication factor 1',
    'blast radius',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'cluster/crash-and-return' },
    { of: 'recording', run: 'cluster/keyed-offline' },
  ],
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
        ],
      },
      { name: 'clicks', minInsyncReplicas: 1, replicas: [[2], [4]] },
    ],
  ),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'The roles of broker 2',
    text: 'One of your brokers has crashed, and yet some of your customers notice nothing. Broker 2 follows in orders-0, leads orders-1, and has no replica of orders-2. It also has the only replica of clicks-0.',
  },
  steps: [
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'crash',
        name: 'Broker 2 crashes',
        text: 'Broker 2 crashes, and the controller has not noticed yet. Until the broker’s 9 s session expires, it stays in its ISRs and is still registered as a leader.',
        subject: { topics: ['heartbeats'] },
      },
    },
    { command: send('a', 'carol') },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'unaffected',
        name: 'One key is not affected',
        text: 'The record “a” goes to orders-2, and is acknowledged at once. Its key, carol, always hashes to that partition, which has no replica on broker 2. Records with this key are not affected by the crash.',
        subject: { topics: ['produce'] },
      },
    },
    { command: send('b', 'alice') },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'follower',
        name: 'A crashed follower blocks',
        text: '“b” waits in orders-0, although its leader is healthy. With acks=all, the leader waits for the whole ISR, and broker 2 is still a member.',
        subject: { topics: ['produce', 'isr'] },
      },
      question: {
        ask: 'The producer sends “b” with acks=all to orders-0, where broker 2 is only a follower. What is the state of “b” after 1 s?',
        about: { of: 'callback', value: 'b' },
        choices: [
          { answer: 'pending' },
          { answer: 'acknowledged', ifOnly: 'acks=all waits for only min.insync.replicas copies' },
          {
            answer: 'NotEnoughReplicasException',
            ifOnly: 'the ISR is below min.insync.replicas and the producer does not retry',
          },
        ],
      },
    },
    { command: send('c', 'dave') },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'leader',
        name: 'A crashed leader blocks',
        text: '“c” is for orders-1, whose leader has crashed. Its key, dave, hashes to that partition. The producer cannot deliver the record, so it keeps it and asks for new metadata.',
        subject: { topics: ['producer'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_429 },
      beat: {
        label: 'fenced',
        name: 'Broker 2 is fenced',
        text: 'The controller fences broker 2, and changes three partitions at once. The ISR of orders-0 shrinks, and broker 3 takes over orders-1. With no other replica, clicks-0 goes offline.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'The controller is about to fence broker 2. How many partitions will then be offline, without a leader?',
        about: { of: 'offlinePartitions' },
        choices: [
          { answer: 1 },
          { answer: 0, ifOnly: 'a broker without a replica can take over clicks-0' },
          { answer: 2, ifOnly: 'orders-1 has no other in-sync replica' },
          { answer: 3, ifOnly: 'a partition needs all of its replicas to have a leader' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'recovered',
        name: 'The topic orders recovers',
        text: '“b” and “c” are acknowledged, so the topic orders works again. Two of its partitions are under-replicated, but each still has the two replicas that min.insync.replicas requires.',
        subject: { topics: ['produce'] },
      },
    },
    { command: send('d', 'bob', 'clicks') },
    { command: send('e', 'alice', 'clicks') },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'offline',
        name: 'A key is not rerouted',
        text: 'In the topic clicks, “e” is acknowledged, while “d” waits for the offline clicks-0. The key of “d” hashes to that partition. Sending it elsewhere could reorder records, so this key is blocked until broker 2 returns.',
        subject: { topics: ['producer'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 119_100 },
      beat: {
        label: 'expired',
        name: 'The record expires',
        text: 'After two minutes, the default delivery.timeout.ms, “d” fails with a TimeoutException.',
        subject: { topics: ['producer'] },
      },
    },
  ],
  tryIt: {
    question: 'With min.insync.replicas=2, how many replicas keep you writing?',
    explanation:
      'You need two replicas more than the brokers that can fail. With only one replica, Kafka lowers the minimum to 1, so partitions on other brokers keep working.',
    config: clusterWith(
      [1, 2, 3, 4],
      [{ name: 'orders', minInsyncReplicas: 2, partitions: 4, replicationFactor: 3 }],
    ),
    commands: [
      { type: 'advanceClock', ms: 1_000 },
      { type: 'crash', node: 2 },
      { type: 'crash', node: 3 },
      { type: 'advanceClock', ms: 11_000 },
    ],
    slider: {
      label: 'Replication factor:',
      varies: { of: 'setting', name: 'kafka.replicationFactor' },
      unit: 'count',
      from: 1,
      to: 4,
      step: 1,
    },
    switch: {
      label: 'Brokers that crash',
      varies: { of: 'count', commands: [1, 2] },
      options: [
        { value: '1', name: '1' },
        { value: '2', name: '2' },
      ],
    },
    outcome: 'blockedPartitions',
    regions: [
      {
        name: 'Offline',
        headline: 'Writes fail in {outcome} of 4 partitions, and at least one has no replica left.',
        tone: 'bad',
        when: [{ measure: 'offlinePartitions', min: 1 }],
      },
      {
        name: 'Below min ISR',
        headline:
          'Every partition has a leader, but {outcome} of 4 have too few in-sync replicas for acks=all.',
        tone: 'warn',
        when: [{ measure: 'blockedPartitions', min: 1 }],
      },
      {
        name: 'Writable',
        headline:
          'After the failover, every partition has enough in-sync replicas to accept writes.',
        tone: 'ok',
      },
    ],
    shows: { at: 'end' },
    subject: { topics: ['isr', 'minIsr'] },
  },
  conclusion: {
    takeaway:
      'A customer’s key always goes to the same partition. Whether their writes succeed, wait or time out depends on the crashed broker’s role in that partition.',
    challenge: {
      task: 'Broker 2 is down. Stop one more broker, so that orders-1 is the only partition of orders below min.insync.replicas.',
      hint: 'Crash or shut down broker 4. The ISR of orders-1 has brokers 3 and 4, and orders-0 needs broker 3 too.',
      success:
        'With brokers 2 and 4 out of sync, orders-1 has one in-sync replica and rejects acks=all writes. The other two partitions of orders have two each, which is enough.',
      from: 'recovered',
      waitMs: 120_000,
      goal: [
        {
          of: 'state',
          expect: {
            partitions: {
              'orders-0': { isr: [1, 3] },
              'orders-1': { isr: [3] },
              'orders-2': { isr: [1, 3] },
            },
          },
        },
      ],
    },
    related: ['dead-follower', 'leader-crash', 'rack-aware-placement'],
  },
  checks: [
    {
      after: 'unaffected',
      expect: {
        callbacks: { a: 'acknowledged' },
        partitions: { 'orders-2': { highWatermark: 1 } },
      },
    },
    {
      after: 'follower',
      expect: { partitions: { 'orders-0': { isr: [1, 2, 3], values: { 1: ['b'], 3: ['b'] } } } },
    },
    {
      after: 'leader',
      expect: { callbacks: { c: 'pending' }, partitions: { 'orders-1': { leader: 2 } } },
    },
    {
      after: 'fenced',
      expect: {
        callbacks: { b: 'pending', c: 'pending' },
        partitions: {
          'orders-0': { leader: 1, isr: [1, 3] },
          'orders-1': { leader: 3 },
          'clicks-0': { leader: null },
        },
      },
    },
    {
      after: 'recovered',
      expect: {
        callbacks: { b: 'acknowledged', c: 'acknowledged' },
        partitions: { 'orders-1': { isr: [3, 4], values: { 3: ['c'] } } },
      },
    },
    { after: 'offline', expect: { callbacks: { d: 'pending', e: 'acknowledged' } } },
    {
      after: 'expired',
      expect: { callbacks: { d: 'TimeoutException' }, counts: { offlinePartitions: 1 } },
    },
  ],
  breaks: [],
});
