import type { Command } from '#core/command';
import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

const REPLICAS = [1, 2, 3];

/** A write with acks=all to each of the partitions, starting with the one on the slow disk. */
function writes(...values: string[]): readonly { command: Command }[] {
  return values.flatMap((value, partition) => [
    { command: { type: 'produce', acks: 'all', values: [value], partition } },
    { command: { type: 'advanceClock', ms: 20 } },
  ]);
}

/** Rule SF-8, which no recording confirms. */
export const scenario = defineScenario({
  id: 'slow-disk-flapping',
  number: 'K2.12',
  chapter: 'Leaving the ISR',
  title: 'One slow disk makes several ISRs flap',
  summary:
    'A follower has one slow disk. Its fetcher is shared, so partitions on its healthy disk also leave and rejoin their ISRs.',
  level: 'advanced',
  keywords: [
    'slow disk',
    'ISR flapping',
    'disk latency',
    'I/O wait',
    'JBOD',
    'replica fetcher thread',
    'num.replica.fetchers',
    'IsrShrinksPerSec',
    'IsrExpandsPerSec',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Kafka’s fetcher thread appends one partition after another',
      href: 'https://github.com/apache/kafka/blob/1eb7644349cb07139d6a3c1ad1986979647cac99/core/src/main/scala/kafka/server/AbstractFetcherThread.scala',
    },
  ],
  config: kafkaCluster({
    lagMs: 10_000,
    kafka: {
      topics: [{ name: 'orders', minInsyncReplicas: 2, replicas: [REPLICAS, REPLICAS, REPLICAS] }],
      logDirs: [1, 1, 2],
      secondLogDir: { 3: ['orders-0'] },
      startAtRest: true,
    },
  }),
  opensAt: 'blocked',
  start: {
    label: 'start',
    name: 'One fetcher, two disks',
    text: 'Broker 3 copies three partitions from broker 1, with one fetcher thread. Only orders-0 is on its disk 1. The lag limit, replica.lag.time.max.ms, is 10 s.',
    subject: { topics: ['logDirs'] },
  },
  steps: [
    { command: { type: 'slowLogDir', broker: 3, dir: 1, delayMs: 18_000 } },
    ...writes('a', 'b', 'c'),
    {
      command: { type: 'advanceClock', ms: 1_940 },
      beat: {
        label: 'blocked',
        name: 'The fetcher is blocked',
        text: 'Disk 1 becomes slow, and appending “a” there blocks the fetcher for 18 s. The producer also writes “b” and “c” to the partitions on the healthy disk.',
        subject: { topics: ['logDirs', 'produce'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 14_999 },
      beat: {
        label: 'out',
        name: 'Out of three ISRs',
        text: 'The leader removes broker 3 from all three ISRs. While the fetcher waits for the slow disk, it requests nothing for the other partitions either. All three writes had to wait until now.',
        subject: { topics: ['isr', 'logDirs'] },
      },
      question: {
        ask: 'Only orders-0 is on the slow disk. How many partitions will be under-replicated once the lag limit has passed?',
        about: { of: 'underReplicatedPartitions' },
        choices: [
          { answer: 3 },
          { answer: 1, ifOnly: 'each partition has a fetcher thread of its own' },
          { answer: 0, ifOnly: 'a broker stays in sync as long as it is running' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'in',
        name: 'Back in all three',
        text: 'The append finishes, and broker 3 catches up and rejoins all three ISRs. Its heartbeats never stopped, so it was never fenced.',
        subject: { topics: ['isr', 'heartbeats'] },
      },
    },
    ...writes('d', 'e', 'f'),
    {
      command: { type: 'advanceClock', ms: 16_940 },
      beat: {
        label: 'out again',
        name: 'Out again',
        text: 'The next record for orders-0 blocks the fetcher again, and all three ISRs shrink again. Every rejoin lets the slow disk delay writes once more. Look for the broker that the flapping ISRs share.',
        subject: { topics: ['isr', 'logDirs'] },
      },
    },
  ],
  checks: [
    {
      after: 'blocked',
      expect: { partitions: { 'orders-1': { highWatermark: 0, values: { 2: ['b'], 3: [] } } } },
    },
    {
      after: 'out',
      expect: {
        fenced: [],
        partitions: { 'orders-1': { isr: [1, 2], promises: { acknowledged: 1 } } },
      },
    },
    { after: 'in', expect: { fenced: [], counts: { underReplicatedPartitions: 0 } } },
    { after: 'out again', expect: { fenced: [], counts: { underReplicatedPartitions: 3 } } },
  ],
  breaks: [],
});
