import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules SF-4, SF-6, HW-2 and HW-3. */
export const scenario = defineScenario({
  id: 'failed-log-dir-stalls-writes',
  number: 'K1.7',
  chapter: 'Committing records',
  title: 'A follower’s failed log directory stalls acks=all',
  summary:
    'A follower’s disk fails, and it leaves the ISR at once. Writes with acks=all still time out, although min.insync.replicas is met.',
  level: 'advanced',
  keywords: [
    'JBOD',
    'log.dirs',
    'disk failure',
    'offline log directory',
    'KafkaStorageException',
    'producer timeout after a disk failure',
    'KIP-858',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'cluster/disk-failures' },
    { of: 'proposal', id: 'KIP-858' },
  ],
  config: kafkaCluster({ kafka: { logDirs: [1, 1, 2], startAtRest: true } }),
  opensAt: 'offline',
  start: {
    label: 'start',
    name: 'Two disks',
    text: 'Broker 3 has two disks, and this replica is on disk 1. The topic has min.insync.replicas=2, so it should tolerate the loss of one replica.',
    subject: { topics: ['logDirs', 'minIsr'] },
  },
  steps: [
    { command: { type: 'failLogDir', broker: 3, dir: 1 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'offline',
        name: 'The directory goes offline',
        text: 'Broker 3’s directory fails, and the controller removes the replica from the ISR. The broker keeps running on its other directory, so it is not fenced.',
        subject: { topics: ['logDirs', 'isr'] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['a'], timeoutMs: 5_000 },
    },
    {
      command: { type: 'advanceClock', ms: 5_100 },
      beat: {
        label: 'timeout',
        name: 'The write times out',
        text: 'The write of “a” times out, although both ISR members have the record. The high watermark also waits for any unfenced replica that was caught up within replica.lag.time.max.ms. Broker 3 still qualifies.',
        subject: { topics: ['highWatermark', 'produce', 'logDirs'] },
      },
      question: {
        ask: 'The ISR is {1, 2}, and both brokers are healthy. What response will the acks=all write of “a” get, with a timeout of 5 s?',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'REQUEST_TIMED_OUT' },
          { answer: 'acknowledged', ifOnly: 'broker 3 is fenced, as it is after a crash' },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'the ISR is below min.insync.replicas' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 30_000 },
      beat: {
        label: 'lag limit',
        name: 'The lag limit passes',
        text: 'The lag limit of 30 s passes, but “a” is still not committed. Broker 3 no longer holds back the high watermark. However, nothing has made the leader recompute it.',
        subject: { topics: ['highWatermark'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'recovered',
        name: 'The next write succeeds',
        text: 'The next write advances the high watermark, and “b” is acknowledged. That also commits “a”, although its producer got an error.',
        subject: { topics: ['highWatermark', 'produce'] },
      },
    },
  ],
  checks: [
    { after: 'offline', expect: { isr: [1, 2], fenced: [] } },
    { after: 'timeout', expect: { highWatermark: 0, values: { 1: ['a'], 2: ['a'], 3: [] } } },
    { after: 'lag limit', expect: { highWatermark: 0, isr: [1, 2] } },
    { after: 'recovered', expect: { highWatermark: 2, promises: { acknowledged: 1 } } },
  ],
  breaks: [],
});
