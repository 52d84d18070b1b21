import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules EL-3, PR-8, TR-4. Broker 2 misses one record while it is in the ISR, so the next broker in the replica
 * assignment has the shortest log.
 */
export const scenario = defineScenario({
  id: 'order-not-length',
  number: 'K4.2',
  chapter: 'Leader failover',
  title: 'The ISR member with the shortest log can be elected',
  summary:
    'The controller elects by replica order, not log length. A follower truncates an uncommitted record, but nothing acknowledged is lost.',
  level: 'intermediate',
  keywords: [
    'clean leader election',
    'replica assignment',
    'longest log',
    'Raft',
    'log truncation',
    'stale replica',
    'producer retry',
    'acks=all',
    'most up-to-date replica',
    'election criteria',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A stale ISR member becomes leader',
      href: 'https://forum.confluent.io/t/how-to-prevent-data-loss-when-a-stale-isr-replica-becomes-leader/37903',
    },
  ],
  config: kafkaCluster(),
  opensAt: 'behind',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. The replica assignment lists brokers 1, 2 and 3, in that order.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers. The followers receive the new high watermark with their next fetch responses, 500 ms later.',
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 2, state: 'cut' },
      beat: {
        label: 'cut',
        name: 'Link to broker 2 fails',
        text: 'The network starts dropping all messages from the leader to broker 2. Broker 2 stays in the ISR for now, because replica.lag.time.max.ms is 30 s.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 6 },
      beat: {
        label: 'behind',
        name: 'Broker 2 misses “b”',
        text: 'Brokers 1 and 3 have “b”, but broker 2 does not. Broker 2 is still in the ISR. An ISR member is only guaranteed to have the records below the high watermark.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 14 },
      beat: {
        label: 'waits',
        name: '“b” waits for broker 2',
        text: 'The producer keeps waiting. The high watermark stays at 1 as long as an ISR member is missing “b”.',
        subject: { topics: ['producer', 'highWatermark'] },
      },
      question: {
        ask: 'Two brokers have “b”, and min.insync.replicas is 2. What will the status of this acks=all request be a moment from now?',
        corrects: 'M01',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly: 'acks=all waits for only min.insync.replicas brokers rather than the whole ISR',
          },
        ],
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'Leader crashes',
        text: 'The leader crashes, leaving broker 2 with one record and broker 3 with two. The producer loses its connection and cannot tell whether “b” was written.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_910 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'The controller elects broker 2, even though broker 3 has a longer log. It picks the first live ISR member in the replica assignment. Log length does not matter, because every ISR member has all committed records.',
      },
      question: {
        ask: 'The controller is about to fence broker 1. Broker 2 has “a”, and broker 3 has “a” and “b”. Which broker will become the leader?',
        corrects: 'M36',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 3, ifOnly: 'elections favor the most up-to-date log, as they do in Raft' },
          { answer: 'none', ifOnly: 'an election requires all ISR members to have identical logs' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 45 },
      beat: {
        label: 'cut 3',
        name: 'Broker 3 truncates “b”',
        text: 'Broker 3 truncates “b” to match the new leader. It fetched from offset 2, and the leader responded that epoch 0 ends at offset 1.',
      },
      question: {
        ask: 'Broker 3’s log is longer than the new leader’s. Which records will broker 3 have after it fetches?',
        corrects: 'M27',
        about: { of: 'values', broker: 3 },
        choices: [
          { answer: ['a'] },
          {
            answer: ['a', 'b'],
            ifOnly:
              'a follower can keep records that its leader does not have, or the leader copies them from the follower',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b2'] },
      beat: {
        label: 'retry',
        name: 'Producer retries',
        text: 'The producer resends the record to broker 2, shown here as “b2”. The first attempt was never acknowledged, so no guarantee was broken.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'ack',
        name: 'Retry is acknowledged',
        text: 'The leader acknowledges “b2” after 8 ms. Both ISR members, brokers 2 and 3, have the record, and the high watermark is 2.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'open' } },
    {
      command: { type: 'start', node: 1 },
      beat: {
        label: 'restart',
        name: 'Broker 1 restarts',
        text: 'Broker 1 restarts with “b” still on its disk. Its link to broker 2 has been restored.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'as one',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 truncates “b”, copies “b2” and rejoins the ISR. All three logs are now identical.',
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermark: 1, highWatermarks: { 1: 1, 2: 1, 3: 1 } } },
    {
      after: 'waits',
      expect: {
        isr: [1, 2, 3],
        highWatermark: 1,
        logEndOffset: { 1: 2, 2: 1, 3: 2 },
        requests: { 'send b': 'pending' },
      },
    },
    { after: 'crash', expect: { requests: { 'send b': 'unknown' } } },
    {
      after: 'elected',
      expect: { leader: 2, leaderEpoch: 1, isr: [2, 3], logEndOffset: { 2: 1, 3: 2 } },
    },
    { after: 'cut 3', expect: { values: { 2: ['a'], 3: ['a'] }, promises: { lost: 0 } } },
    { after: 'ack', expect: { highWatermark: 2, requests: { retry: 'acknowledged' } } },
    {
      after: 'as one',
      expect: {
        isr: [1, 2, 3],
        leader: 2,
        values: { 1: ['a', 'b2'], 2: ['a', 'b2'], 3: ['a', 'b2'] },
        promises: { lost: 0, acknowledged: 2, unknown: 1 },
      },
    },
  ],
  breaks: [],
});
