import { defineScenario } from '#lessons/scenario';

/**
 * Based on the recorded runs acks-all-precheck-leaves-log-unchanged-and-retry-works,
 * post-append-failure-by-offset-lag and post-append-retry-without-sequence-duplicates.
 */
export const scenario = defineScenario({
  id: 'two-ways-acks-all-fails',
  number: '6.3',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'acks=all can fail before or after the append',
  summary:
    'NOT_ENOUGH_REPLICAS writes nothing. NOT_ENOUGH_REPLICAS_AFTER_APPEND leaves the record in the log, so a retry duplicates it.',
  level: 'beginner',
  keywords: [
    'duplicates',
    'retry',
    'unknown outcome',
    'NotEnoughReplicasException',
    'NotEnoughReplicasAfterAppendException',
    'min.insync.replicas',
  ],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'after',
  start: {
    label: 'start',
    name: 'Two replicas are required',
    text: 'Your next write needs two in-sync replicas, and only one is left. The lag limit is 0, so broker 2 drops out easily. Two acks=all writes will fail. Watch broker 1’s log to see how the failures differ.',
  },
  steps: [
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'shrink',
        name: 'Broker 2 leaves the ISR',
        text: 'Broker 2 has not fetched “a”, so a refresh removes it from the ISR. The leader alone does not satisfy min.insync.replicas. Kafka would wait for replica.lag.time.max.ms first, and would not commit “a” with one copy.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'before',
        name: 'Rejected before the append',
        text: 'The leader rejects “b” with NOT_ENOUGH_REPLICAS before appending anything. The log still ends at offset 1, and the producer knows for certain that “b” was not written.',
      },
      question: {
        ask: 'The producer sends “b” with acks=all while the ISR is {1}. What is broker 1’s log end offset afterwards?',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          { answer: 1 },
          { answer: 2, ifOnly: 'the leader checks the size of the ISR only after the append' },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'recover',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 catches up and rejoins the ISR. The producer can now retry the rejected write.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'retry',
        name: 'The producer retries “b”',
        text: 'The producer retries, and this time the leader appends “b”. The request captures the current ISR, {1, 2}, and waits until both brokers have the record. Kafka waits for the high watermark instead.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'answer',
        name: '“b” is acknowledged',
        text: 'Broker 2 fetches “b”, and the leader acknowledges it at offset 1. It is always safe to retry a write that was rejected before the append.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'wait',
        name: '“c” waits for broker 2',
        text: 'The leader appends “c”, and the request waits for broker 2. The second kind of failure can happen during this wait.',
      },
    },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'after',
        name: 'Failed after the append',
        text: 'Broker 2 leaves the ISR, and the waiting request fails with NOT_ENOUGH_REPLICAS_AFTER_APPEND. The high watermark advances to 3, so the record becomes readable despite the error. Kafka 4 would hold the high watermark, and keep the request waiting.',
        subject: { topics: ['produce', 'isr', 'highWatermark'] },
      },
      question: {
        ask: 'A refresh removes broker 2 from the ISR while “c” is waiting. What is the high watermark afterwards?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2, ifOnly: 'the leader removes the record of a failed request from its log' },
          { answer: 3 },
        ],
      },
    },
    {
      command: { type: 'read', offset: 2, max: 10 },
      beat: {
        label: 'read',
        name: 'A consumer reads “c”',
        text: 'A consumer reads “c” at offset 2. The error meant only that too few replicas had the record. The leader did not delete it.',
      },
      question: {
        ask: 'A consumer reads from offset 2. Which records does it get?',
        about: { of: 'readValues' },
        choices: [{ answer: [], ifOnly: 'the high watermark is still 2' }, { answer: ['c'] }],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'survives',
        name: 'Broker 2 copies “c”',
        text: 'Broker 2 replicates “c” like any other record. As far as the producer knows, the write failed.',
        subject: { topics: ['fetchResponse'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'twice',
        name: 'The retry duplicates “c”',
        text: 'The producer retries, and the log now contains “c” twice. After this kind of error, a retry is safe only if the leader can detect duplicates. Scenario 6.8 shows how.',
      },
    },
  ],
  conclusion: {
    takeaway:
      'After NOT_ENOUGH_REPLICAS, nothing was written, and a retry is safe. After NOT_ENOUGH_REPLICAS_AFTER_APPEND, the record is in the log, and a retry can duplicate it.',
    related: ['captured-set', 'idempotent-retry'],
  },
  checks: [
    { after: 'shrink', expect: { isr: [1], highWatermark: 1 } },
    {
      after: 'before',
      expect: { outcome: 'NOT_ENOUGH_REPLICAS', values: { 1: ['a'] }, promises: { refused: 1 } },
    },
    { after: 'recover', expect: { isr: [1, 2] } },
    { after: 'retry', expect: { outcome: 'waiting', logEndOffset: { 1: 2 } } },
    { after: 'answer', expect: { highWatermark: 2, promises: { acknowledged: 2, pending: 0 } } },
    { after: 'wait', expect: { outcome: 'waiting', highWatermark: 2, promises: { pending: 1 } } },
    {
      after: 'after',
      expect: {
        isr: [1],
        highWatermark: 3,
        values: { 1: ['a', 'b', 'c'] },
        promises: { unknown: 1, pending: 0 },
      },
    },
    { after: 'read', expect: { readValues: ['c'] } },
    { after: 'survives', expect: { values: { 2: ['a', 'b', 'c'] }, promises: { unknown: 1 } } },
    { after: 'twice', expect: { values: { 1: ['a', 'b', 'c', 'c'] }, highWatermark: 4 } },
  ],
  breaks: [],
});
