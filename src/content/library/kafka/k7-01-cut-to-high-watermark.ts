import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bug fixed by KIP-101. Follows the recorded run
 * generations/0.10.2.2/committed-lost-by-hw-truncation and uses its settings: fetches wait for 15
 * s, which keeps the followers’ high watermarks behind the leader’s.
 */
export const scenario = defineScenario({
  id: 'cut-to-high-watermark',
  number: 'K7.1',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'Truncating to the high watermark loses a committed record',
  summary:
    'Before Kafka 0.11, followers truncated to their own high watermark. Two quick leader failures lose a record that all replicas had.',
  level: 'advanced',
  keywords: [
    'data loss',
    'log divergence',
    'log truncation',
    'leader epoch',
    'replica.fetch.wait.max.ms',
    'KIP-101',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Truncating to the high watermark loses an acknowledged record',
      href: 'https://github.com/apache/kafka/pull/2743',
    },
    { of: 'recording', run: 'generations/0.10.2.2/committed-lost-by-hw-truncation' },
    { of: 'proposal', id: 'KIP-101' },
  ],
  covers: ['truncation to the high watermark'],
  config: olderKafka('truncateByHighWatermark', {
    kafka: { replicaFetchWaitMaxMs: 15_000, highWatermarkCheckpointIntervalMs: 500 },
  }),
  opensAt: 'committed',
  start: {
    label: 'start',
    name: 'Truncation before Kafka 0.11',
    text: 'Before Kafka 0.11, a follower truncated to its own high watermark after a leader change. This scenario simulates Kafka 4.4 without the fix. Idle fetch requests wait for up to 15 s here.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['m0'] } },
    { command: { type: 'advanceClock', ms: 20 } },
    {
      command: { type: 'produce', acks: 'all', values: ['m1'] },
      beat: {
        label: 'send m1',
        name: 'Producer sends “m1”',
        text: 'A producer sends “m1” with acks=all. Record “m0” is already committed.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: '“m1” is committed',
        text: 'Record “m1” is committed on all three replicas and acknowledged. The leader’s high watermark is 2. The followers’ high watermarks stay at 1 until their next fetch responses arrive.',
      },
    },
    { command: { type: 'advanceClock', ms: 980 } },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1 crashes before it responds to the waiting fetches. Neither follower knows that “m1” is committed.',
      },
    },
    { command: { type: 'advanceClock', ms: 3_000 } },
    {
      command: { type: 'pause', node: 2 },
      beat: {
        label: 'freeze',
        name: 'Broker 2 freezes',
        text: 'Broker 2, which is next in line for leadership, freezes.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_530 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'The controller fences broker 1 and elects broker 2. It has not yet noticed that broker 2 is frozen.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'cut',
        name: 'Broker 3 truncates “m1”',
        text: 'Broker 3 starts following broker 2 and truncates its log to its own high watermark. It does not check with the new leader first. An ISR member has now deleted the committed record “m1”.',
      },
      question: {
        ask: 'Broker 3 has “m0” and “m1”, but its own high watermark is 1. What will its log end offset be after it starts following broker 2?',
        corrects: 'M34',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly:
              'broker 3 asks the new leader where its last epoch ended, as followers have done since Kafka 0.11',
          },
          { answer: 0, ifOnly: 'broker 3’s high watermark is still 0' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_231 },
      beat: {
        label: 'lost',
        name: '“m1” is lost',
        text: 'The controller fences broker 2 and elects broker 3, which no longer has “m1”. The election is clean, yet a record that was acknowledged with acks=all is lost.',
      },
    },
    { command: { type: 'advanceClock', ms: 3_000 } },
    { command: { type: 'produce', acks: '1', values: ['n1'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'n1',
        name: 'Offset 1 is reused',
        text: 'Broker 3 appends a new record, “n1”, at offset 1, where “m1” used to be.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'cut again',
        name: 'Broker 2 truncates “m1”',
        text: 'Broker 2 resumes as a follower and also truncates “m1”. It then replicates “n1” from broker 3.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 15_100 },
      beat: {
        label: 'committed 2',
        name: '“n1” is committed',
        text: 'Broker 2 rejoins the ISR, and “n1” is committed. A consumer that read “m1” at offset 1 would now find a different record there.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'return',
        name: 'Broker 1 keeps “m1”',
        text: 'Broker 1 restarts and keeps “m1”, because its high watermark on disk is 2. It fetches from offset 2, and nothing checks whether its earlier records match the leader’s.',
        subject: { topics: ['truncation', 'highWatermark'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 15_100 },
      beat: {
        label: 'diverged',
        name: 'The logs stay diverged',
        text: 'All three brokers are in the ISR, but broker 1’s log has permanently diverged. Kafka 0.11 (KIP-101) fixed this by storing leader epochs in the log. A follower now asks the leader where its last epoch ended and truncates there.',
        subject: { topics: ['isr', 'truncation'] },
      },
    },
  ],
  checks: [
    {
      after: 'committed',
      expect: {
        requests: { 'send m1': 'acknowledged' },
        logEndOffset: { 1: 2, 2: 2, 3: 2 },
        highWatermarks: { 1: 2, 2: 1, 3: 1 },
      },
    },
    { after: 'elected', expect: { leader: 2, isr: [2, 3], values: { 3: ['m0', 'm1'] } } },
    { after: 'cut', expect: { values: { 2: ['m0', 'm1'], 3: ['m0'] } } },
    { after: 'lost', expect: { leader: 3, isr: [3], elr: [2] } },
    { after: 'cut again', expect: { values: { 2: ['m0', 'n1'], 3: ['m0', 'n1'] } } },
    { after: 'committed 2', expect: { isr: [2, 3], highWatermark: 2 } },
    {
      after: 'diverged',
      expect: { isr: [1, 2, 3], values: { 1: ['m0', 'm1'], 2: ['m0', 'n1'], 3: ['m0', 'n1'] } },
    },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'cut' },
    { invariant: 'noCommittedLoss', at: 'lost' },
    { invariant: 'ackedAllDurable', at: 'lost' },
    { invariant: 'consistentRead', at: 'committed 2' },
    { invariant: 'logMatching', at: 'committed 2' },
  ],
});
