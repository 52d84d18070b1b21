import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules FF-8, BL-3. Broker 3 is frozen long enough for its fetch to expire. Broker 2’s fetch has been waiting at the
 * leader for 484 ms when “b” arrives.
 */
export const scenario = defineScenario({
  id: 'saved-by-a-waiting-fetch',
  number: 'K4.3',
  chapter: 'Leader failover',
  title: 'A waiting fetch saves one of two acks=1 records',
  summary:
    'Both followers freeze, and the leader acknowledges two records and crashes. One record survives because a fetch was waiting for it.',
  level: 'advanced',
  keywords: [
    'data loss',
    'long poll',
    'delayed fetch',
    'purgatory',
    'GC pause',
    'log truncation',
    'leader failover',
    'replica.fetch.wait.max.ms',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'named/acks1-saved-by-parked-fetch' }],
  internals: ['fetchTimers'],
  config: kafkaCluster(),
  opensAt: 'crash',
  start: {
    label: 'start',
    name: 'Followers wait for records',
    text: 'Each follower keeps one fetch outstanding at the leader. If there are no new records, the leader holds the fetch for up to replica.fetch.wait.max.ms (500 ms).',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers.',
      },
    },
    { command: { type: 'pause', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'frozen 3',
        name: 'Broker 3 freezes',
        text: 'Broker 3 has been frozen for one second. The leader has sent an empty response to its last fetch, so broker 3 has no fetch waiting.',
      },
    },
    {
      command: { type: 'pause', node: 2 },
      beat: {
        label: 'frozen 2',
        name: 'Broker 2 freezes',
        text: 'Broker 2 freezes too. Its last fetch is still waiting at the leader and will expire in 18 ms.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'b',
        name: '“b” goes out to broker 2',
        text: 'The leader appends “b”, acknowledges it and returns it to broker 2’s waiting fetch. Broker 2 is frozen, so the response sits unread in its socket buffer.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'c',
        name: '“c” stays on the leader',
        text: 'The leader also appends and acknowledges “c”. This time no fetch is waiting, so the record never leaves the leader.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'Leader crashes',
        text: 'Broker 1 crashes. Its log is the only one that contains the acknowledged records “b” and “c”.',
      },
    },
    { command: { type: 'resume', node: 3 } },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'resumed',
        name: 'Broker 2 appends “b”',
        text: 'Both followers resume, and broker 2 appends “b” from the buffered response. The sender has crashed, but the response is still valid, because broker 2 is still in leader epoch 0.',
      },
      question: {
        ask: 'Broker 1 is down, and both followers have just resumed. Which records will broker 2 have a moment later?',
        about: { of: 'values', broker: 2 },
        choices: [
          { answer: ['a', 'b'] },
          {
            answer: ['a'],
            ifOnly: 'a response is discarded when the broker that sent it crashes',
          },
          {
            answer: ['a', 'b', 'c'],
            ifOnly: 'the leader pushes records to followers without waiting for a fetch',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 9_760 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'Broker 1’s session expires, and the controller elects broker 2 in epoch 1. Broker 2’s log end offset is 2, and its high watermark is 1.',
        subject: { topics: ['heartbeats', 'leaderEpoch'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 38 },
      beat: {
        label: 'leads',
        name: 'Broker 2 keeps “b”',
        text: 'Broker 2 takes over as leader and keeps its whole log. That includes “b”, which is not committed yet.',
      },
      question: {
        ask: 'Broker 2 has “a” and “b”, but its high watermark is only 1. Which records will it have after it takes over as leader?',
        corrects: 'M33',
        about: { of: 'values', broker: 2 },
        choices: [
          { answer: ['a', 'b'] },
          {
            answer: ['a'],
            ifOnly: 'a new leader truncates its log to the high watermark, as it does in MiniKafka',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 12 },
      beat: {
        label: 'b is safe',
        name: '“b” is committed',
        text: 'Broker 3 copies “b”, and the high watermark advances to 2. Record “b” survived only because a fetch happened to be waiting when it arrived.',
        subject: { topics: ['fetchResponse', 'highWatermark'], brokers: [2, 3] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['d'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'd',
        name: '“d” takes offset 2',
        text: 'Record “d” is committed at offset 2, so “c” is lost. Both “b” and “c” were sent with acks=1 to the same leader, only 10 ms apart.',
        subject: { topics: ['produce', 'truncation'] },
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'as one',
        name: 'Broker 1 truncates “c”',
        text: 'Broker 1 restarts, truncates “c” and rejoins the ISR. With acks=1, only one copy is guaranteed. Whether a record survives a leader crash depends on timing.',
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermarks: { 1: 1, 2: 1, 3: 1 } } },
    {
      after: 'b',
      expect: {
        logEndOffset: { 1: 2, 2: 1, 3: 1 },
        inFlight: ['FetchReply'],
        promises: { acknowledged: 2 },
      },
    },
    { after: 'c', expect: { logEndOffset: { 1: 3, 2: 1, 3: 1 }, promises: { acknowledged: 3 } } },
    { after: 'resumed', expect: { values: { 2: ['a', 'b'], 3: ['a'] } } },
    {
      after: 'elected',
      expect: { leader: 2, leaderEpoch: 1, isr: [2, 3], beliefs: { 2: { leader: 1 } } },
    },
    { after: 'leads', expect: { beliefs: { 2: { leader: 2 } }, highWatermarks: { 2: 1 } } },
    {
      after: 'b is safe',
      expect: { highWatermark: 2, values: { 2: ['a', 'b'], 3: ['a', 'b'] } },
    },
    { after: 'd', expect: { highWatermark: 3, promises: { lost: 1, acknowledged: 3 } } },
    {
      after: 'as one',
      expect: {
        isr: [1, 2, 3],
        values: { 1: ['a', 'b', 'd'], 2: ['a', 'b', 'd'], 3: ['a', 'b', 'd'] },
      },
    },
  ],
  breaks: [],
});
