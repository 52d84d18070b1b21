import { defineScenario } from '#lessons/scenario';

/** Based on the recorded run diverge-longer-old-leader-joins-isr-and-answers-waiters. */
export const scenario = defineScenario({
  id: 'old-leader-returns',
  number: '6.10',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'A former leader rejoins the ISR with a diverged log',
  summary:
    'MiniKafka compares only log lengths, so a former leader counts as a copy of a record that it does not have.',
  level: 'advanced',
  keywords: [
    'data loss',
    'log divergence',
    'inconsistent reads',
    'negative lag',
    'acks=all',
    'KIP-101',
  ],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 10_000,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'answered',
  start: {
    label: 'start',
    name: 'Logs are never compared',
    text: 'MiniKafka’s ISR conditions check offsets and times, but never the contents of a log. This scenario shows how that can lose an acknowledged record.',
  },
  steps: [
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'level',
        name: '“a” is committed',
        text: 'Both brokers have “a”, and the high watermark is 1.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['old'] },
      beat: {
        label: 'tail',
        name: 'Broker 1 appends “old”',
        text: 'Broker 1 appends “old” at offset 1, and broker 2 does not fetch it.',
      },
    },
    {
      command: { type: 'promote', broker: 2 },
      beat: {
        label: 'promote',
        name: 'Broker 2 becomes the leader',
        text: 'Broker 2 becomes the leader in epoch 1, without “old”. Broker 1 still has that record at offset 1, so its log is longer than the new leader’s.',
      },
    },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'readmit',
        name: 'Broker 1 rejoins the ISR',
        text: 'A refresh adds broker 1 to the ISR without truncating its log. Its lag is −1, its fetch time is recent, and its log reaches the high watermark. Nothing detects the extra record.',
      },
      question: {
        ask: 'Broker 1 has one more record than the new leader and has not fetched from it. Which brokers are in the ISR after a refresh?',
        about: { of: 'isr' },
        choices: [
          {
            answer: [2],
            ifOnly: 'the refresh compares leader epochs as well as log lengths',
          },
          { answer: [1, 2] },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['new'] },
      beat: {
        label: 'answered',
        name: '“new” is acknowledged early',
        text: 'The leader acknowledges “new” with acks=all, although no follower has fetched it. Both logs end at offset 2, so MiniKafka mistakes broker 1’s “old” for a copy of “new”. Only one broker has the acknowledged record.',
        subject: { topics: ['produce', 'truncation'] },
      },
      question: {
        ask: 'The producer sends “new” with acks=all, and no follower fetches. What happens to the request?',
        about: { of: 'outcome' },
        choices: [
          {
            answer: 'waiting',
            ifOnly: 'the leader checks which record broker 1 has at offset 1',
          },
          { answer: 'acknowledged' },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'the ISR is {2}' },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'unnoticed',
        name: 'The divergence is missed',
        text: 'A fetch round does not detect that the logs have diverged. Broker 1 fetches from offset 2 and gets nothing. In Kafka, the fetch includes the last record’s epoch, which would reveal the divergence.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'A consumer reads “new”',
        text: 'A consumer reads “a” and “new” from broker 2.',
      },
    },
    {
      command: { type: 'promote', broker: 1 },
      beat: {
        label: 'back',
        name: '“new” is lost',
        text: 'Broker 1 becomes the leader again, and “new” is lost. The promotion was allowed because broker 1 is in the ISR. Yet “new” had been acknowledged with acks=all and read by a consumer.',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'other',
        name: 'A consumer reads “old”',
        text: 'A consumer now reads “old” at offset 1, where it read “new” before. The same committed offset has returned two different records.',
      },
      question: {
        ask: 'A consumer reads from offset 0 on broker 1. Which records does it get?',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'new'], ifOnly: 'broker 1 has copied broker 2’s record at offset 1' },
          { answer: ['a', 'old'] },
          { answer: ['a'], ifOnly: 'the high watermark has dropped to 1' },
        ],
      },
    },
  ],
  checks: [
    { after: 'level', expect: { highWatermark: 1, isr: [1, 2] } },
    { after: 'tail', expect: { logEndOffset: { 1: 2, 2: 1 } } },
    { after: 'promote', expect: { leader: 2, isr: [2], values: { 1: ['a', 'old'], 2: ['a'] } } },
    { after: 'readmit', expect: { isr: [1, 2], highWatermark: 1 } },
    { after: 'answered', expect: { outcome: 'acknowledged', highWatermark: 2 } },
    { after: 'unnoticed', expect: { values: { 1: ['a', 'old'], 2: ['a', 'new'] }, isr: [1, 2] } },
    { after: 'read', expect: { readValues: ['a', 'new'] } },
    { after: 'back', expect: { leader: 1, leaderEpoch: 2, promises: { lost: 1 } } },
    { after: 'other', expect: { readValues: ['a', 'old'] } },
  ],
  breaks: [
    { invariant: 'logMatching', at: 'answered' },
    { invariant: 'isrHoldsCommittedPrefix', at: 'answered' },
    { invariant: 'consistentReads', at: 'back' },
    { invariant: 'noAcknowledgedRecordLost', at: 'back' },
  ],
});
