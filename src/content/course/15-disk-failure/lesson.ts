import { defineScenario } from '#lessons/scenario';
import { clusterWith, send } from '../cluster';

/** Lesson 15. Rules SF-1, SF-2, SF-4, SF-5 and SF-7. */
export const scenario = defineScenario({
  id: 'disk-failure',
  number: '15',
  chapter: 'The course',
  title: 'A disk fails',
  summary:
    'One of a broker’s two disks fails, and only the replicas there go offline. A broker whose only disk is full halts.',
  level: 'intermediate',
  keywords: [
    'disk failure',
    'disk full',
    'No space left on device',
    'KafkaStorageException',
    'KAFKA_STORAGE_ERROR',
    'IOException',
    'JBOD',
    'log.dirs',
    'offline log directory',
    'offline replicas',
    'OfflineLogDirectoryCount',
    'all log dirs have failed',
    'replace a disk',
    'KIP-858',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'cluster/disk-failures' },
    { of: 'proposal', id: 'KIP-858' },
  ],
  config: clusterWith(
    [1, 2, 3],
    [
      {
        name: 'orders',
        minInsyncReplicas: 2,
        replicas: [
          [1, 2, 3],
          [2, 1, 3],
          [3, 2, 1],
        ],
      },
    ],
    { logDirs: [1, 2, 1], secondLogDir: { 2: ['orders-1'] } },
  ),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Two disks',
    text: 'All your brokers are up and in sync, although a disk has just failed. Broker 2 has two disks with a log directory on each, a setup called JBOD. It stores orders-1 on disk 1, and its other replicas on disk 0.',
    subject: { topics: ['logDirs'] },
  },
  steps: [
    {
      command: { type: 'failLogDir', broker: 2, dir: 1 },
      beat: {
        label: 'fails',
        name: 'A disk fails',
        text: 'Disk 1 fails. Broker 2 still leads orders-1, because it notices the fault only when it next uses that disk.',
        subject: { topics: ['logDirs'] },
      },
    },
    { command: send('a', 'dave') },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'offline',
        name: 'One replica goes offline',
        text: 'Writing “a” fails, so broker 2 takes disk 1 offline and tells the controller. Broker 1 takes over orders-1 at once. The producer gets KAFKA_STORAGE_ERROR, and its retry succeeds.',
        subject: { topics: ['logDirs', 'isr'] },
      },
      question: {
        ask: 'Broker 2 is about to write “a” to the failed disk. How many partitions will be under-replicated afterwards?',
        about: { of: 'underReplicatedPartitions' },
        choices: [
          { answer: 1 },
          { answer: 3, ifOnly: 'the failed disk stops the whole broker' },
          { answer: 0, ifOnly: 'the broker rebuilds the replica on its other disk by itself' },
        ],
      },
    },
    { command: send('b', 'alice') },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'others',
        name: 'The other disk still works',
        text: 'Broker 2 still copies “b” in orders-0, which is on its healthy disk. The broker is not fenced, and it stays in the ISRs of orders-0 and orders-2.',
        subject: { topics: ['logDirs', 'produce'] },
      },
    },
    { command: { type: 'repairLogDir', broker: 2, dir: 1 } },
    { command: send('c', 'dave') },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'repaired',
        name: 'A repair is not enough',
        text: 'The disk works again, but its replica stays offline and misses “c”. A broker never retries a disk that it has taken offline. It opens its log directories only when it starts.',
        subject: { topics: ['logDirs', 'isr'] },
      },
      question: {
        ask: 'An operator has repaired the disk while broker 2 keeps running, and the producer sends “c” to orders-1. What will its ISR be after 10 s?',
        about: { of: 'isr', partition: 'orders-1' },
        choices: [
          { answer: [1, 3] },
          { answer: [1, 2, 3], ifOnly: 'a running broker retries its offline disks' },
        ],
      },
    },
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'advanceClock', ms: 5_000 } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 8_000 },
      beat: {
        label: 'restarted',
        name: 'A restart brings it back',
        text: 'Broker 2 restarts, and disk 1 is online again. Its replica of orders-1 copies “a” and “c”, and rejoins the ISR. A replaced disk must first be formatted with Kafka’s storage tool, or the broker exits.',
        subject: { topics: ['logDirs', 'isr'] },
      },
    },
    { command: { type: 'fillLogDir', broker: 3 } },
    { command: send('d', 'carol') },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'halts',
        name: 'A full disk halts broker 3',
        text: 'Broker 3’s only disk fills up, and the broker halts. Writing “d” fails with No space left on device, which Kafka treats like any disk failure. There is no controlled shutdown.',
        subject: { topics: ['logDirs'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'fenced',
        name: 'Every partition is affected',
        text: 'The controller fences broker 3, and all three partitions are under-replicated. A halt looks like a crash, so “d” had to wait until the broker’s 9 s session expired.',
        subject: { topics: ['heartbeats', 'isr', 'logDirs'] },
      },
    },
  ],
  tryIt: {
    question: 'Repairing the disk takes 20 s. When should its broker start?',
    explanation:
      'A broker looks at a failed log directory again only when it starts, so repair first and start afterwards. A replaced disk must also be formatted for Kafka.',
    commands: [
      { type: 'failLogDir', broker: 2, dir: 1 },
      { type: 'send', client: 'producer', value: 'a', key: 'dave' },
      { type: 'advanceClock', ms: 2_000 },
      { type: 'shutdown', broker: 2 },
      { type: 'advanceClock', ms: 11_000 },
      { type: 'start', node: 2 },
      { type: 'advanceClock', ms: 9_000 },
      { type: 'repairLogDir', broker: 2, dir: 1 },
      { type: 'advanceClock', ms: 25_000 },
    ],
    slider: {
      label: 'Broker 2 starts again after',
      varies: { of: 'length', commands: [3] },
      unit: 'ms',
      from: 11_000,
      to: 31_000,
      step: 2_000,
      start: 13_000,
    },
    outcome: 'underReplicatedTime',
    regions: [
      {
        name: 'Stays offline',
        headline:
          'Broker 2 starts before the repair, so its replica of orders-1 stays offline afterwards.',
        tone: 'bad',
        when: [{ measure: 'finalIsr', max: 2 }],
      },
      {
        name: 'Recovers',
        headline:
          'Broker 2 starts with a repaired disk, and orders-1 is fully replicated after {outcome}.',
      },
    ],
    shows: { at: 'end' },
    subject: { topics: ['logDirs', 'isr'] },
  },
  conclusion: {
    takeaway:
      'A failed or full disk stays offline until you repair it and restart the broker. A replaced disk first needs kafka-storage.sh format. A broker halts if its only disk, or its metadata disk, fails.',
    challenge: {
      task: 'Broker 3 has halted, and its disk is still full. Bring it back into every ISR.',
      hint: 'A broker that starts with a full disk halts again. Repair the disk from broker 3’s menu first, and then restart the broker.',
      success:
        'No partition is under-replicated. Broker 3 needed both steps: a disk that it can write to, and then a restart.',
      waitMs: 120_000,
      goal: [
        { of: 'state', expect: { counts: { underReplicatedPartitions: 0, offlinePartitions: 0 } } },
      ],
    },
    related: ['failed-log-dir-stalls-writes', 'slow-leader-disk', 'slow-disk-flapping'],
  },
  checks: [
    { after: 'fails', expect: { partitions: { 'orders-1': { leader: 2, isr: [1, 2, 3] } } } },
    {
      after: 'offline',
      expect: {
        fenced: [],
        callbacks: { a: 'acknowledged' },
        partitions: { 'orders-1': { leader: 1, isr: [1, 3], values: { 2: [] } } },
      },
    },
    {
      after: 'others',
      expect: {
        callbacks: { b: 'acknowledged' },
        partitions: {
          'orders-0': { isr: [1, 2, 3], values: { 2: ['b'] } },
          'orders-2': { isr: [1, 2, 3] },
        },
      },
    },
    {
      after: 'restarted',
      expect: {
        counts: { underReplicatedPartitions: 0 },
        partitions: { 'orders-1': { values: { 2: ['a', 'c'] } } },
      },
    },
    { after: 'halts', expect: { fenced: [], callbacks: { d: 'pending' } } },
    {
      after: 'fenced',
      expect: {
        fenced: [3],
        callbacks: { d: 'acknowledged' },
        counts: { underReplicatedPartitions: 3 },
      },
    },
  ],
  breaks: [],
});
