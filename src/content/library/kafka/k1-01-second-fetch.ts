import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules HW-2, HW-3, FF-8, FF-9, FF-14: a commit in a healthy cluster, message by message. */
export const scenario = defineScenario({
  id: 'second-fetch',
  number: 'K1.1',
  chapter: 'Committing records',
  title: 'Committing a record takes two fetches',
  summary:
    'The first fetch copies the record, the second confirms it to the leader, and a later response updates the followers’ high watermark.',
  level: 'beginner',
  keywords: [
    'high watermark',
    'log end offset',
    'replication protocol',
    'produce latency',
    'fetch from follower',
    'acks=all',
    'replica.fetch.wait.max.ms',
    'end-to-end latency',
    'synchronous or asynchronous replication',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'named/healthy' }],
  covers: ['healthy commit'],
  internals: ['fetchTimers'],
  config: kafkaCluster(),
  opensAt: 'append',
  start: {
    label: 'start',
    name: 'Followers wait for records',
    text: 'Broker 1 is the leader, and all three logs are empty. Brokers 2 and 3 have each sent a fetch for offset 0. The leader holds these fetches until it has records to return.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'append',
        name: 'Leader appends “a”',
        text: 'The leader appends “a” and returns it to both waiting fetches. The leader’s log end offset is now 1, and the responses are in flight.',
        subject: { topics: ['fetchResponse', 'logEndOffset'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'stored',
        name: 'Followers append “a”',
        text: 'Brokers 2 and 3 append “a”, but the leader does not know that yet. All three logs end at offset 1. The high watermark stays at 0 until the followers fetch again.',
      },
      question: {
        ask: 'Brokers 2 and 3 are about to append “a”. What will the high watermark be before their next fetches reach the leader?',
        corrects: 'M30',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 0 },
          {
            answer: 1,
            ifOnly: 'the leader can see its followers’ logs without waiting for their fetches',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'counted',
        name: 'Second fetch commits “a”',
        text: 'Both followers fetch from offset 1, which confirms that they have “a”. The leader advances its high watermark to 1 and sends the acknowledgement. It holds the new fetches, because it has no new records.',
        subject: { topics: ['fetch', 'highWatermark'] },
      },
      question: {
        ask: 'Both followers are about to fetch from offset 1, and the leader will advance its high watermark to 1. What will broker 2’s high watermark be at that moment?',
        corrects: 'M29',
        about: { of: 'replicaHighWatermark', broker: 2 },
        choices: [
          { answer: 0 },
          {
            answer: 1,
            ifOnly: 'a follower advances its high watermark without waiting for a fetch response',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'acked',
        name: '“a” is acknowledged',
        text: 'The producer receives its acknowledgement 8 ms after sending “a”. Replicating the record took two messages per follower: a fetch response and the next fetch request.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0, broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read at 2',
        name: 'Broker 2 returns no records',
        text: 'A consumer that fetches from broker 2 gets no records yet. Each broker serves records up to its own high watermark, and broker 2’s is still 0. The leader would already return “a”.',
      },
    },
    { command: { type: 'advanceClock', ms: 185 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'The producer sends “b”, 200 ms after the first record. The followers’ fetches are still waiting at the leader. A consumer is about to fetch from offset 0.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'carried',
        name: 'Consumer reads only “a”',
        text: 'The consumer gets “a” but not “b”. Only offsets below the high watermark, which is 1, are readable. The fetch responses that deliver “b” also bring that high watermark to the followers.',
        subject: { topics: ['read', 'highWatermark'] },
      },
      question: {
        ask: 'The leader will serve the consumer right after appending “b” at offset 1. The high watermark is 1. Which records will the consumer get?',
        corrects: 'M28',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a'] },
          {
            answer: ['a', 'b'],
            ifOnly:
              'the high watermark is the last committed offset rather than the offset after it',
          },
          {
            answer: [],
            ifOnly: 'every follower has to know that “a” is committed before consumers can read it',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'b acked',
        name: '“b” is acknowledged',
        text: 'The followers fetch from offset 2, so “b” is committed and acknowledged. The leader’s high watermark is now 2. The followers are one step behind again, with a high watermark of 1.',
      },
    },
    { command: { type: 'advanceClock', ms: 290 } },
    {
      command: { type: 'advanceClock', ms: 250 },
      beat: {
        label: 'told',
        name: 'All high watermarks reach 2',
        text: 'An empty fetch response brings the followers’ high watermarks up to 2. No more records arrived, so the leader held their fetches for replica.fetch.wait.max.ms (500 ms) before responding.',
      },
    },
  ],
  checks: [
    {
      after: 'append',
      expect: { logEndOffset: { 1: 1, 2: 0, 3: 0 }, highWatermark: 0, inFlight: ['FetchReply'] },
    },
    {
      after: 'stored',
      expect: { logEndOffset: { 1: 1, 2: 1, 3: 1 }, highWatermark: 0, inFlight: ['Fetch'] },
    },
    {
      after: 'counted',
      expect: { highWatermarks: { 1: 1, 2: 0, 3: 0 }, inFlight: ['ProduceReply'] },
    },
    { after: 'acked', expect: { promises: { acknowledged: 1 } } },
    { after: 'read at 2', expect: { readValues: [] } },
    {
      after: 'carried',
      expect: { readValues: ['a'], highWatermarks: { 1: 1, 2: 1, 3: 1 }, logEndOffset: { 2: 2 } },
    },
    {
      after: 'b acked',
      expect: { requests: { 'send b': 'acknowledged' }, highWatermarks: { 1: 2, 2: 1, 3: 1 } },
    },
    { after: 'told', expect: { highWatermarks: { 1: 2, 2: 2, 3: 2 } } },
  ],
  breaks: [],
});
