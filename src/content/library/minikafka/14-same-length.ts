import { defineScenario } from '#lessons/scenario';

/** Based on the recorded run diverge-same-length-goes-unnoticed; here “new” is sent with acks=all. */
export const scenario = defineScenario({
  id: 'same-length',
  number: '6.14',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'Logs of equal length diverge undetected',
  summary:
    'Two MiniKafka replicas have different records at the same offset, and a consumer reads first one and then the other.',
  level: 'intermediate',
  keywords: ['log divergence', 'data loss', 'inconsistent reads', 'leader epoch', 'KIP-101'],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 1,
    replicaLagMaxOffsets: 10_000,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'unnoticed',
  start: {
    label: 'start',
    name: 'Only lengths are compared',
    text: 'MiniKafka compares the lengths of logs, but never their contents. It takes only four commands to get two in-sync replicas with different records.',
  },
  steps: [
    {
      command: { type: 'produce', acks: '1', values: ['old'] },
      beat: {
        label: 'old',
        name: 'Broker 1 appends “old”',
        text: 'Broker 1 appends “old” at offset 0 in epoch 0. Broker 2 has not fetched the record.',
      },
    },
    {
      command: { type: 'promote', broker: 2 },
      beat: {
        label: 'promote',
        name: 'Broker 2 becomes the leader',
        text: 'Broker 2 becomes the leader in epoch 1 with an empty log. The acknowledged record “old” is lost, which is a known risk of acks=1.',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['new'] },
      beat: {
        label: 'new',
        name: 'The logs diverge',
        text: 'Broker 2 appends “new” at offset 0 and acknowledges the acks=all write immediately. The leader alone satisfies min.insync.replicas=1. Offset 0 is now committed, but the two brokers have different records there.',
        subject: { topics: ['produce', 'truncation'] },
      },
      question: {
        ask: 'The ISR is {2}, and min.insync.replicas is 1. What happens when the producer sends “new” with acks=all?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'waiting', ifOnly: 'broker 1 is in the ISR and has a shorter log' },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'min.insync.replicas is 2' },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'unnoticed',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 rejoins the ISR with “old” where the leader has “new”. Both logs end at offset 1, so broker 1 appears to be caught up. Kafka would compare leader epochs here and truncate “old”.',
        subject: { topics: ['isr', 'truncation'] },
      },
      question: {
        ask: 'Broker 1 has “old” and the leader has “new”, both at offset 0. Which brokers are in the ISR after a fetch round?',
        about: { of: 'isr' },
        choices: [
          { answer: [2], ifOnly: 'the fetch compares the records or their leader epochs' },
          { answer: [1, 2] },
        ],
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'A consumer reads “new”',
        text: 'A consumer reads “new” from the leader, broker 2.',
      },
    },
    {
      command: { type: 'promote', broker: 1 },
      beat: {
        label: 'back',
        name: '“new” is lost',
        text: 'Broker 1 becomes the leader again, and “new” is lost. That record had been acknowledged with acks=all and read by a consumer.',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'other',
        name: 'A consumer reads “old”',
        text: 'A consumer now reads “old” at the same offset. An offset alone does not identify a record, which is why Kafka also compares leader epochs.',
      },
      question: {
        ask: 'A consumer reads from offset 0 again. Which records does it get?',
        about: { of: 'readValues' },
        choices: [
          { answer: ['new'], ifOnly: 'broker 1 has truncated its log and fetched “new”' },
          { answer: ['old'] },
          { answer: [], ifOnly: 'the high watermark has dropped to 0' },
        ],
      },
    },
  ],
  checks: [
    { after: 'old', expect: { outcome: 'acknowledged', highWatermark: 0 } },
    { after: 'promote', expect: { leader: 2, leaderEpoch: 1, isr: [2], promises: { lost: 1 } } },
    { after: 'new', expect: { outcome: 'acknowledged', highWatermark: 1 } },
    { after: 'unnoticed', expect: { isr: [1, 2], values: { 1: ['old'], 2: ['new'] } } },
    { after: 'read', expect: { readValues: ['new'] } },
    { after: 'back', expect: { leader: 1, leaderEpoch: 2, promises: { lost: 1 } } },
    { after: 'other', expect: { readValues: ['old'] } },
  ],
  breaks: [
    { invariant: 'logMatching', at: 'new' },
    { invariant: 'isrHoldsCommittedPrefix', at: 'unnoticed' },
    { invariant: 'consistentReads', at: 'back' },
    { invariant: 'noAcknowledgedRecordLost', at: 'back' },
  ],
});
