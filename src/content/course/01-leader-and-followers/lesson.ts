import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 1 introduces replicas, offsets and fetching. The ISR and the high watermark are left to lesson 2. */
export const scenario = defineScenario({
  id: 'leader-and-followers',
  number: '1',
  chapter: 'The course',
  title: 'Leader and followers',
  summary:
    'A partition is stored on three brokers. Clients talk to the leader, and the followers copy its log.',
  level: 'beginner',
  keywords: ['replica', 'replication factor', 'fetch', 'offset', 'NotLeaderOrFollowerException'],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-50' }],
  withholds: ['isr', 'minIsr', 'highWatermark', 'uncommitted'],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Three replicas',
    text: 'Your topic is on three brokers, yet your record goes to only one of them. Each broker holds a copy of this partition, called a replica. The crown marks the leader. The others are followers, which ask it for the next record with fetch requests.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'append',
        name: 'The leader appends',
        text: 'The producer sends “a” to the leader, which appends it to its log. A log is an ordered list of records, and a record’s position is its offset. The first record gets offset 0.',
        subject: { topics: ['produce'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 7 },
      beat: {
        label: 'copied',
        name: 'The followers fetch',
        text: 'The followers copy “a” by fetching it, much as a consumer does. The leader never pushes. Each follower keeps a fetch request waiting at the leader, which responds as soon as it has a new record.',
        subject: { topics: ['fetch', 'fetchResponse'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'], broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'rejected',
        name: 'A follower rejects a write',
        text: 'Broker 2 rejects “b” with NOT_LEADER_OR_FOLLOWER. Only the leader accepts writes. With one broker deciding the order, every replica stores the same record at the same offset.',
        subject: { topics: ['produce'], brokers: [2] },
      },
      question: {
        ask: 'This time the producer sends “b” to broker 2, a follower. What response does it get?',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'NOT_LEADER_OR_FOLLOWER' },
          {
            answer: 'acknowledged',
            ifOnly: 'followers accept writes or forward them to the leader',
          },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'retried',
        name: 'The producer retries',
        text: 'The producer sends “b” to the leader instead, and all three replicas store it. Your Kafka client does this for you: it looks up the current leader and retries.',
        subject: { topics: ['produce'] },
      },
    },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'behind',
        name: 'Broker 3 falls behind',
        text: 'Broker 3 pauses for garbage collection and falls one record behind. The log end offset is where a log’s next record will go. Broker 3 does not have “c”, so its log end offset is only 2.',
        subject: { topics: ['logEndOffset'] },
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'caught up',
        name: 'Broker 3 catches up',
        text: 'Broker 3 resumes and continues where its log ends. Each follower copies at its own pace. The log end offset is now 3 on every replica.',
        subject: { topics: ['logEndOffset', 'fetchResponse'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'read',
        name: 'The consumer reads',
        text: 'The consumer reads all three records from the leader. By default, followers serve no clients. They exist so that one of them can take over if the leader fails.',
        subject: { topics: ['read'], brokers: [1] },
      },
    },
  ],
  tryIt: {
    question: 'How far does a follower fall behind?',
    explanation:
      'The leader gets one record a second, and never pushes it. When broker 3 fetches again, it catches up.',
    commands: [
      { type: 'pause', node: 3 },
      { type: 'advanceClock', ms: 500 },
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'produce', acks: 'all', values: ['b'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'produce', acks: 'all', values: ['c'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'produce', acks: 'all', values: ['d'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'resume', node: 3 },
      { type: 'advanceClock', ms: 500 },
    ],
    slider: {
      label: 'Broker 3 stops fetching for',
      varies: { of: 'length', commands: [0] },
      unit: 'ms',
      from: 0,
      to: 4_000,
      step: 1_000,
      start: 1_000,
    },
    outcome: 'recordsBehind',
    regions: [
      {
        name: 'Keeps up',
        headline: 'Broker 3 keeps fetching, so it has every record.',
        when: [{ measure: 'recordsBehind', max: 0 }],
        shows: { at: 'end' },
      },
      {
        name: 'Falls behind',
        headline:
          'After {value} without a fetch, broker 3 lacks {outcome} of the leader’s records.',
        tone: 'warn',
      },
    ],
    shows: { at: 'repair' },
    subject: { topics: ['logEndOffset'] },
  },
  conclusion: {
    takeaway:
      'One broker gets every write because it is the partition’s leader. Followers fetch its log at their own pace, so they can fall behind.',
    challenge: {
      task: 'Make broker 2 fall two records behind the leader.',
      hint: 'Pause broker 2. Then have the producer send a record, twice.',
      success:
        'Broker 2 is at least two records behind. The leader pushes nothing, so a follower has only what it has fetched.',
      waitMs: 20,
      goal: [{ of: 'lag', broker: 2, records: 2 }],
    },
    related: ['second-fetch', 'always-behind'],
  },
  checks: [
    { after: 'append', expect: { logEndOffset: { '1': 1, '2': 0, '3': 0 } } },
    { after: 'copied', expect: { values: { '2': ['a'], '3': ['a'] } } },
    { after: 'rejected', expect: { logEndOffset: { '1': 1, '2': 1, '3': 1 } } },
    { after: 'retried', expect: { values: { '1': ['a', 'b'], '2': ['a', 'b'], '3': ['a', 'b'] } } },
    { after: 'behind', expect: { logEndOffset: { '1': 3, '2': 3, '3': 2 } } },
    { after: 'caught up', expect: { logEndOffset: { '1': 3, '2': 3, '3': 3 } } },
    { after: 'read', expect: { readValues: ['a', 'b', 'c'] } },
  ],
  breaks: [],
});
