import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 2. The link to broker 3 is slow, so that each follower’s part in the commit can be seen on its own. */
export const scenario = defineScenario({
  id: 'how-a-record-is-committed',
  number: '2',
  chapter: 'The course',
  title: 'How a record gets committed',
  summary:
    'A record is committed once every in-sync replica has it. Only then can consumers read it.',
  level: 'beginner',
  keywords: ['high watermark', 'ISR', 'commit', 'log end offset', 'consumer visibility'],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-50' }],
  withholds: ['minIsr', 'highWatermark'],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'The in-sync replicas',
    text: 'Your record has reached the leader, but your consumer cannot see it. The leader and the followers that keep up with it are the in-sync replicas, or ISR. A record is committed once they all have it.',
    subject: { topics: ['isr'] },
  },
  steps: [
    { command: { type: 'setLink', from: 1, to: 3, state: 'open', delayMs: 20 } },
    { command: { type: 'produce', acks: 'all', values: ['a', 'b'] } },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'append',
        name: 'The leader appends',
        text: 'The leader appends “a” and “b”, which are not committed yet. Uncommitted records are hatched. They are on their way to both followers, and will reach broker 2 first.',
        subject: { topics: ['uncommitted', 'fetchResponse'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'stored',
        name: 'Broker 2 fetches again',
        text: 'Broker 2 stores both records and fetches again, from offset 2. Followers send no separate acknowledgement. Asking for offset 2 tells the leader that broker 2 has every earlier record.',
        subject: { topics: ['fetch'], brokers: [1, 2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'tracked',
        name: 'The leader tracks progress',
        text: 'The leader notes that broker 2 has reached offset 2. The bars show each follower’s progress. The line is the high watermark: records before it are committed. It stays at the shortest bar in the ISR.',
        subject: { topics: ['highWatermark'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'invisible',
        name: 'The consumer gets nothing',
        text: 'The consumer gets nothing, because it can read only committed records. Two brokers have “a” and “b”, but broker 3 is in the ISR too, and is still waiting for them.',
        subject: { topics: ['read', 'highWatermark'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 12 },
      beat: {
        label: 'all stored',
        name: 'Broker 3 stores the records',
        text: 'Broker 3 stores the records, but the leader does not know that yet. The leader will find out from broker 3’s next fetch, which has just been sent.',
        subject: { topics: ['fetch', 'highWatermark'], brokers: [1, 3] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'committed',
        name: 'The records are committed',
        text: 'The high watermark advances to 2, so both records are committed. It points just past the last one. The followers do not know yet, so their copies stay hatched.',
        subject: { topics: ['highWatermark'] },
      },
      question: {
        ask: 'The records are at offsets 0 and 1. What is the high watermark once this fetch reaches the leader?',
        corrects: 'M28',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          { answer: 1, ifOnly: 'the high watermark is the offset of the last committed record' },
          { answer: 0, ifOnly: 'another ISR member is still missing the records' },
        ],
      },
    },
    { command: { type: 'advanceClock', ms: 2 } },
    { command: { type: 'setLink', from: 1, to: 3, state: 'open', delayMs: null } },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'read',
        name: 'Acknowledged and readable',
        text: 'The producer has its acknowledgement, and the consumer can now read both records. The followers learn of the commit a little later, from their next fetch response.',
        subject: { topics: ['read', 'producer'], brokers: [1] },
      },
    },
  ],
  tryIt: {
    question: 'Broker 2 is 3 s late. When is the record committed?',
    explanation:
      'The high watermark follows the slowest in-sync replica, so speeding up any other one changes nothing.',
    commands: [
      { type: 'pause', node: 2 },
      { type: 'pause', node: 3 },
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'resume', node: 3 },
      { type: 'advanceClock', ms: 2_000 },
      { type: 'resume', node: 2 },
      { type: 'advanceClock', ms: 3_500 },
    ],
    slider: {
      label: 'Broker 3 is late by',
      varies: { of: 'length', commands: [1] },
      unit: 'ms',
      from: 0,
      to: 6_000,
      step: 400,
      start: 1_200,
    },
    outcome: 'producerWait',
    outcomeLabel: 'Time until “a” is committed',
    regions: [
      {
        name: 'Broker 2 is slowest',
        headline: 'Broker 3 has “a” first, but the commit waits {outcome} for broker 2.',
        when: [{ measure: 'producerWait', max: 3_100 }],
      },
      {
        name: 'Broker 3 is slowest',
        headline: 'Broker 2 has “a” first, but the commit waits {outcome} for broker 3.',
        tone: 'warn',
      },
    ],
    shows: { at: 'repair' },
    subject: { topics: ['highWatermark', 'isr'] },
  },
  conclusion: {
    takeaway:
      'Your consumer sees a record only once it is committed, when every in-sync replica has fetched it. The high watermark marks that point.',
    challenge: {
      task: 'Keep a new acks=all record from being committed. Then let it commit.',
      hint: 'Pause a follower, and have the producer send a record. Run the clock, and then resume the follower.',
      success:
        'The write had to wait. The high watermark passes a record only once each ISR member has fetched it or left the ISR.',
      waitMs: 50,
      goal: [{ of: 'writeWaits' }, { of: 'event', event: { type: 'HighWatermarkAdvanced' } }],
    },
    related: ['second-fetch', 'the-whole-isr'],
  },
  checks: [
    { after: 'append', expect: { logEndOffset: { '1': 2, '2': 0, '3': 0 }, highWatermark: 0 } },
    { after: 'stored', expect: { logEndOffset: { '2': 2, '3': 0 }, inFlight: ['Fetch'] } },
    { after: 'tracked', expect: { highWatermark: 0 } },
    { after: 'invisible', expect: { readValues: [], logEndOffset: { '3': 0 } } },
    { after: 'all stored', expect: { logEndOffset: { '3': 2 }, highWatermark: 0 } },
    { after: 'committed', expect: { highWatermark: 2 } },
    {
      after: 'read',
      expect: {
        readValues: ['a', 'b'],
        promises: { acknowledged: 1 },
        highWatermarks: { '2': 0, '3': 0 },
      },
    },
  ],
  breaks: [],
});
