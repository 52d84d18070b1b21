import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** The log is a single segment, and one uncommitted record keeps all of it. Rule LS-7. */
export const scenario = defineScenario({
  id: 'retention-and-high-watermark',
  number: 'K9.6',
  chapter: 'Clients, reassignment and retention',
  title: 'Retention and a frozen high watermark',
  summary:
    'Below min.insync.replicas, the high watermark stops. Expired records stay on disk until it advances again.',
  level: 'advanced',
  keywords: [
    'disk full',
    'retention not working',
    'segment not deleted',
    'log start offset',
    'retention.ms',
    'log.retention.check.interval.ms',
    'min.insync.replicas',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'clients/retention-frozen-hw' }],
  config: kafkaCluster({ brokers: [1, 2], kafka: { retentionCheckIntervalMs: 5_000 } }),
  opensAt: 'retention',
  start: {
    label: 'start',
    name: 'Two replicas, one segment',
    text: 'This partition has two replicas and min.insync.replicas=2. Its log is a single segment, and the brokers check retention every 5 s.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'frozen',
        name: 'The high watermark stops',
        text: 'Broker 2 shuts down after “a” is committed, and the high watermark stops at 1. The leader still accepts “b” with acks=1, but cannot commit it below min.insync.replicas.',
        subject: { topics: ['highWatermark', 'minIsr'] },
      },
    },
    { command: { type: 'alterConfig', name: 'retention.ms', value: 10_000 } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'retention',
        name: 'Retention is lowered',
        text: 'An operator lowers retention.ms to 10 s to free disk space.',
        subject: { topics: ['operator'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 30_000 },
      beat: {
        label: 'kept',
        name: 'Nothing is deleted',
        text: 'Both records have expired, but the leader deletes nothing. Retention deletes only whole segments that are entirely below the high watermark. With more acks=1 writes, the disk would keep filling up.',
        subject: { topics: ['highWatermark'] },
      },
      question: {
        ask: 'In 30 s, both records will be older than retention.ms. What will the leader’s log start offset be?',
        about: { of: 'logStartOffset', broker: 1 },
        choices: [
          { answer: 0 },
          { answer: 1, ifOnly: '“a” is in a segment of its own' },
          { answer: 2, ifOnly: 'retention can delete records that are not committed' },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'deleted',
        name: 'The segment is deleted',
        text: 'Broker 2 rejoins the ISR, and the leader’s next retention check deletes both records. Record “b” was readable only in the short time between its commit and that check.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
      question: {
        ask: 'Broker 2 returns, and “b” will finally be committed. What will the leader’s log start offset be after the next retention check?',
        about: { of: 'logStartOffset', broker: 1 },
        choices: [
          { answer: 2 },
          { answer: 0, ifOnly: 'a record’s age is counted from the moment it is committed' },
        ],
      },
    },
  ],
  checks: [
    { after: 'frozen', expect: { isr: [1], highWatermark: 1, values: { 1: ['a', 'b'] } } },
    { after: 'kept', expect: { highWatermark: 1, logStartOffset: { 1: 0 } } },
    {
      after: 'deleted',
      expect: { isr: [1, 2], highWatermark: 2, logStartOffset: { 1: 2 }, values: { 1: [] } },
    },
  ],
  breaks: [],
});
