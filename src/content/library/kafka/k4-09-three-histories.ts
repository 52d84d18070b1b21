import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules TR-2 to TR-5, TR-7, BL-2, HW-1. Each record reaches its leader in the 4 ms gap in which no fetch is waiting:
 * after an empty response and before the next fetch arrives.
 */
export const scenario = defineScenario({
  id: 'three-histories',
  number: 'K4.9',
  chapter: 'Leader failover',
  title: 'Leader epochs reveal divergence in logs of equal length',
  summary:
    'After two leader crashes, three logs of the same length each have a different record at offset 1. Leader epochs show where to truncate.',
  level: 'intermediate',
  keywords: [
    'log divergence',
    'log truncation',
    'diverging epoch',
    'data loss',
    'acks=1',
    'high watermark checkpoint',
    'KIP-101',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/same-length-divergence' },
    {
      of: 'case',
      title: 'The shorter log comes back first',
      href: 'https://github.com/apache/kafka/pull/2743',
    },
    { of: 'proposal', id: 'KIP-101' },
  ],
  internals: ['savedState'],
  config: kafkaCluster(),
  opensAt: 'crash 1',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. The replica assignment lists brokers 1, 2 and 3, in that order.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 506 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'b on 1',
        name: '“b” is only on broker 1',
        text: 'Broker 1 appends “b” and sends an acks=1 acknowledgement. The record arrived in the short gap between two fetches, so neither follower has it.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash 1',
        name: 'Broker 1 crashes',
        text: 'Broker 1 crashes before the next fetches arrive.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10_064 },
      beat: {
        label: '2 leads',
        name: 'Broker 2 becomes leader',
        text: 'Broker 2 becomes the leader, with the ISR {2, 3}. Leader epoch 1 starts at offset 1.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'c on 2',
        name: '“c” is only on broker 2',
        text: 'Broker 2 appends “c” at offset 1, again between two fetches. No other broker has the record.',
      },
    },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: '3 leads',
        name: 'Broker 3 becomes leader',
        text: 'Broker 2 crashes too, and broker 3 becomes the leader in epoch 2. The election is clean: broker 3 is in the ISR and has “a”, the only committed record.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['d'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'd on 3',
        name: 'Three logs have diverged',
        text: 'Broker 3 appends “d”, so each broker now has a different record at offset 1. All three logs end at offset 2. Only the epochs reveal the difference: 0 for “b”, 1 for “c” and 2 for “d”.',
        subject: { topics: ['produce', 'truncation'] },
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_040 },
      beat: {
        label: '1 asks',
        name: 'Leader detects divergence',
        text: 'Broker 1 restarts and fetches from offset 2, reporting epoch 0 for its last record. The leader responds that epoch 0 ended at offset 1. Broker 1 crashed before writing a checkpoint, so its high watermark is 0.',
        subject: { topics: ['fetch', 'fetchResponse', 'truncation'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'b is cut',
        name: 'Broker 1 truncates “b”',
        text: 'Broker 1 truncates its log to offset 1, where it diverges from the leader’s. Neither the log’s length nor broker 1’s high watermark could have identified that offset.',
      },
      question: {
        ask: 'Broker 1 has “a” and “b”, and its high watermark is 0. In the leader’s log, which is just as long, epoch 0 ended at offset 1. What will broker 1’s log end offset be after it reads the response?',
        corrects: 'M34',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          { answer: 1 },
          {
            answer: 0,
            ifOnly: 'a follower truncates to its own high watermark, as it did before Kafka 0.11',
          },
          {
            answer: 2,
            ifOnly: 'logs of the same length are identical, as MiniKafka takes them to be',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: '1 is back',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 copies “d” and rejoins the ISR. With two ISR members, the high watermark advances to 2. Record “d” is committed, and “b” is lost.',
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: '2 is back',
        name: 'Broker 2 truncates “c”',
        text: 'Broker 2 restarts, truncates “c” and copies “d”, so all three logs match. The leader has no records from epoch 1, so it reported the end of the closest earlier epoch: epoch 0, at offset 1.',
      },
      question: {
        ask: 'Broker 2 has “a” from epoch 0 and “c” from epoch 1. The leader has no records from epoch 1. Which records will broker 2 end up with?',
        about: { of: 'values', broker: 2 },
        choices: [
          { answer: ['a', 'd'] },
          {
            answer: ['a', 'c'],
            ifOnly: 'a follower keeps records from epochs that the leader does not have',
          },
          { answer: ['a', 'c', 'd'], ifOnly: 'a follower only appends and never truncates' },
        ],
      },
    },
  ],
  checks: [
    { after: 'b on 1', expect: { logEndOffset: { 1: 2, 2: 1, 3: 1 } } },
    { after: '2 leads', expect: { leader: 2, leaderEpoch: 1, isr: [2, 3] } },
    { after: 'c on 2', expect: { logEndOffset: { 1: 2, 2: 2, 3: 1 } } },
    {
      after: '3 leads',
      expect: { leader: 3, leaderEpoch: 2, isr: [3], elr: [2], highWatermark: 1 },
    },
    { after: 'd on 3', expect: { values: { 1: ['a', 'b'], 2: ['a', 'c'], 3: ['a', 'd'] } } },
    {
      after: '1 asks',
      expect: { logEndOffset: { 1: 2 }, highWatermarks: { 1: 0 }, inFlight: ['FetchReply'] },
    },
    { after: '1 is back', expect: { isr: [1, 3], highWatermark: 2, values: { 1: ['a', 'd'] } } },
    {
      after: '2 is back',
      expect: {
        isr: [1, 2, 3],
        leader: 3,
        values: { 1: ['a', 'd'], 2: ['a', 'd'], 3: ['a', 'd'] },
        promises: { lost: 2, acknowledged: 2 },
      },
    },
  ],
  breaks: [],
});
