import { defineScenario } from '#lessons/scenario';

/**
 * Based on the recorded run acks-all-answered-record-lost-by-clean-promotion. It uses only full fetch rounds and
 * MiniKafka's own API.
 */
export const scenario = defineScenario({
  id: 'acked-and-lost',
  number: '6.11',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'MiniKafka loses a record acknowledged with acks=all',
  summary:
    'An acks=all write is acknowledged before it is committed, and promoting an in-sync replica then loses it.',
  level: 'advanced',
  keywords: [
    'data loss',
    'captured set',
    'clean election',
    'log truncation',
    'replica_fetch_max_bytes',
  ],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2, 3],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 5,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1,
    startMs: 0,
  },
  opensAt: 'answered',
  start: {
    label: 'start',
    name: 'One batch per fetch',
    text: 'MiniKafka can lose an acks=all record through ordinary operations alone. In this run, each fetch returns only one batch, and a follower may lag by five records.',
  },
  steps: [
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'promote', broker: 2 },
      beat: {
        label: 'promote',
        name: 'Broker 2 becomes the leader',
        text: 'Broker 2 becomes the leader with an empty log. Only broker 1 has “a”, so that acks=1 record is lost.',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
    },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'readmit',
        name: 'Both followers join the ISR',
        text: 'A refresh brings both followers back into the ISR. Broker 1 has one more record than the leader, and a negative lag is always within the limit.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    {
      command: { type: 'rejoin', broker: 3 },
      beat: {
        label: 'rejoin',
        name: 'Broker 3 leaves the ISR',
        text: 'The rejoin command removes broker 3 from the ISR until the next refresh. The ISR is now {1, 2}, which is just enough for acks=all.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['z'] },
      beat: {
        label: 'capture',
        name: '“z” waits for broker 1',
        text: 'The leader appends “z” with acks=all, and the request captures the ISR {1, 2}. The high watermark advances past offset 0, where broker 1 has “a” and the leader has “b”. The two in-sync replicas disagree on a committed record.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'round one',
        name: 'Broker 3 rejoins the ISR',
        text: 'Each follower fetches one batch, and broker 3 rejoins the ISR. Its log now reaches the high watermark. The request for “z” does not wait for broker 3, which is not in the captured set.',
      },
      question: {
        ask: 'Each follower fetches one batch. Which brokers are in the ISR afterwards?',
        about: { of: 'isr' },
        choices: [
          {
            answer: [1, 2],
            ifOnly: 'broker 3 is still below the high watermark, or more than five records behind',
          },
          { answer: [1, 2, 3] },
          { answer: [2], ifOnly: 'the lag limit is 0' },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'answered',
        name: 'Acknowledged but uncommitted',
        text: 'The leader acknowledges “z” before the record is committed. Both captured brokers have “z”. Broker 3 does not, so the high watermark stops at 2.',
      },
      question: {
        ask: '“z” is at offset 2, and each follower fetches one more batch. What is the high watermark afterwards?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          {
            answer: 3,
            ifOnly: 'broker 3 has left the ISR, or has fetched two batches',
          },
        ],
      },
    },
    {
      command: { type: 'promote', broker: 3 },
      beat: {
        label: 'lost',
        name: '“z” is lost',
        text: 'Broker 3 becomes the leader without “z”, so an acknowledged acks=all record is lost. The promotion was allowed because broker 3 is in the ISR.',
        subject: { topics: ['leaderEpoch', 'truncation'] },
      },
      question: {
        ask: 'Broker 3 is in the ISR and is about to be promoted. What happens to “z”, which was acknowledged with acks=all?',
        about: { of: 'request', sentAt: 'capture' },
        choices: [
          { answer: 'lost' },
          {
            answer: 'acknowledged',
            ifOnly: 'only a broker with every acknowledged record can become the leader',
          },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'cut',
        name: 'The followers truncate “z”',
        text: 'Brokers 1 and 2 truncate their logs to the high watermark, offset 2. Their logs were longer than the new leader’s. The last two copies of “z” are gone.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'Consumers never see “z”',
        text: 'A consumer reads “b” and “c”, but never “z”. Kafka acknowledges an acks=all write only after the high watermark passes it, so every ISR member has the record.',
      },
    },
  ],
  checks: [
    { after: 'promote', expect: { leader: 2, leaderEpoch: 1, isr: [2], promises: { lost: 1 } } },
    { after: 'readmit', expect: { isr: [1, 2, 3], highWatermark: 0 } },
    { after: 'rejoin', expect: { isr: [1, 2], logEndOffset: { 1: 1, 2: 2, 3: 0 } } },
    { after: 'capture', expect: { outcome: 'waiting', highWatermark: 1 } },
    { after: 'round one', expect: { isr: [1, 2, 3], logEndOffset: { 1: 2, 3: 1 } } },
    {
      after: 'answered',
      expect: { highWatermark: 2, logEndOffset: { 1: 3, 3: 2 }, promises: { pending: 0 } },
    },
    { after: 'lost', expect: { leader: 3, leaderEpoch: 2, isr: [3], promises: { lost: 2 } } },
    {
      after: 'cut',
      expect: { values: { 1: ['a', 'c'], 2: ['b', 'c'], 3: ['b', 'c'] }, isr: [1, 2, 3] },
    },
    { after: 'read', expect: { readValues: ['b', 'c'] } },
  ],
  breaks: [
    { invariant: 'logMatching', at: 'capture' },
    { invariant: 'isrHoldsCommittedPrefix', at: 'capture' },
    { invariant: 'acknowledgedMeansCommitted', at: 'answered' },
    { invariant: 'noAcknowledgedRecordLost', at: 'lost' },
  ],
});
