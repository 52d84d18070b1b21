import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 6. The logs are equal when the leader crashes, so that truncation is left to lesson 8. */
export const scenario = defineScenario({
  id: 'leader-failover',
  number: '6',
  chapter: 'The course',
  title: 'Leader failover',
  summary:
    'The leader crashes. The controller elects an in-sync replica and starts a new leader epoch.',
  level: 'beginner',
  keywords: [
    'leader election',
    'leader epoch',
    'broker crash',
    'preferred leader',
    'auto.leader.rebalance.enable',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-50' }],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'The leader epoch',
    text: 'Your leader has been dead for six seconds, and no broker has taken over. Kafka counts a partition’s leader changes with the leader epoch. Broker 1 leads in epoch 0.',
    subject: { topics: ['leaderEpoch'] },
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'healthy',
        name: 'All replicas store “a”',
        text: 'The producer sends “a”, and all three replicas store it. Each record carries the epoch in which it was written, shown in a small hexagon.',
        subject: { topics: ['producer', 'leaderEpoch'] },
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'The leader crashes after committing “a”. The followers lose their connections to it, but they do not hold a vote. Only the controller can choose a new leader.',
        subject: { topics: ['controller', 'isr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'unavailable',
        name: 'The partition is unavailable',
        text: 'Clients cannot write or read until the controller notices the crash. The controller sees only that heartbeats are missing, and waits for broker 1’s 9 s session to expire.',
        subject: { topics: ['heartbeats'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 2_924 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'The controller fences broker 1 and elects broker 2 in leader epoch 1. It picks the first live ISR member in the partition’s replica list. Any member is safe, because each has every committed record.',
        subject: { topics: ['leaderEpoch', 'controller'], brokers: [1, 2] },
      },
      question: {
        ask: 'Broker 1’s session is about to expire. What is the ISR after the controller has acted?',
        about: { of: 'isr' },
        choices: [
          { answer: [2, 3] },
          { answer: [2], ifOnly: 'the other follower has to catch up with the new leader first' },
          { answer: [1, 2, 3], ifOnly: 'only a leader can remove a replica from the ISR' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'takes over',
        name: 'Broker 2 takes over',
        text: 'Brokers 2 and 3 learn the result from the controller. Broker 2 starts serving clients, and broker 3 now fetches from it. No data had to be moved.',
        subject: { topics: ['metadata'], brokers: [2, 3] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'write',
        name: 'Writes resume in epoch 1',
        text: 'The producer finds the new leader, and “b” is committed in epoch 1. The new colour marks the new epoch. Nothing was lost, but the partition was unavailable for about 9 s.',
        subject: { topics: ['produce', 'leaderEpoch'], brokers: [2, 3] },
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_600 },
      beat: {
        label: 'returns',
        name: 'Broker 1 returns',
        text: 'Broker 1 restarts as a follower, catches up and rejoins the ISR. It does not become the leader again. But it comes first in the replica list, so it is still the preferred leader.',
        subject: { topics: ['isr'], brokers: [1, 2] },
      },
    },
    { command: { type: 'electLeader', election: 'preferred' } },
    {
      command: { type: 'advanceClock', ms: 60 },
      beat: {
        label: 'preferred',
        name: 'Broker 1 leads again',
        text: 'A preferred leader election makes broker 1 the leader again, in epoch 2. An epoch is never reused. By default, the controller runs such elections every five minutes to balance the load.',
        subject: { topics: ['leaderEpoch', 'operator'], brokers: [1] },
      },
      question: {
        ask: 'An operator asks the controller to make broker 1 the leader again. What will the leader epoch be?',
        about: { of: 'leaderEpoch' },
        choices: [
          { answer: 2 },
          { answer: 0, ifOnly: 'each broker keeps its own epoch' },
          { answer: 1, ifOnly: 'only a failure starts a new epoch' },
        ],
      },
    },
  ],
  tryIt: {
    question: 'How long can a leader pause and stay the leader?',
    explanation:
      'A shorter session replaces a dead leader sooner, but also one that has only paused for garbage collection.',
    commands: [
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'advanceClock', ms: 2_000 },
      { type: 'pause', node: 1 },
      { type: 'advanceClock', ms: 12_000 },
      { type: 'resume', node: 1 },
      { type: 'advanceClock', ms: 9_000 },
    ],
    slider: {
      label: 'The leader pauses for',
      varies: { of: 'length', commands: [2] },
      unit: 'ms',
      from: 1_000,
      to: 18_000,
      step: 1_000,
      start: 4_000,
    },
    switch: {
      label: 'broker.session.timeout.ms',
      varies: { of: 'setting', name: 'kafka.brokerSessionTimeoutMs' },
      options: [
        { value: '9000', name: '9 s' },
        { value: '5000', name: '5 s' },
      ],
    },
    outcome: 'leaderDownTime',
    regions: [
      {
        name: 'Stays the leader',
        headline:
          'After {value}, broker 1 is about to wake up, still unfenced and still the leader.',
        when: [{ measure: 'leaderChanges', max: 0 }],
        shows: { at: 'repair' },
        subject: { topics: ['heartbeats'] },
      },
      {
        name: 'Replaced',
        headline: 'After {outcome}, the controller finds the session expired, and elects broker 2.',
        tone: 'warn',
      },
    ],
    subject: { topics: ['leaderEpoch', 'isr', 'controller'] },
  },
  conclusion: {
    takeaway:
      'Writes stall until the controller notices the crash and elects another ISR member. No committed record is lost. Every election raises the leader epoch.',
    challenge: {
      task: 'Make broker 3 the leader.',
      hint: 'The controller picks the first live ISR member in the order 1, 2, 3. Crash or shut down both of the others.',
      success:
        'Broker 3 was elected. A normal election picks the first live ISR member in the replica list, so it needs one in-sync replica, not a majority.',
      waitMs: 120_000,
      goal: [{ of: 'state', expect: { leader: 3 } }],
    },
    related: ['leader-crash', 'order-not-length', 'planned-move'],
  },
  checks: [
    { after: 'crash', expect: { leader: 1, highWatermarks: { '2': 1, '3': 1 } } },
    { after: 'unavailable', expect: { leader: 1, fenced: [] } },
    { after: 'elected', expect: { leader: 2, leaderEpoch: 1, isr: [2, 3] } },
    { after: 'takes over', expect: { beliefs: { '2': { leader: 2 }, '3': { leader: 2 } } } },
    { after: 'write', expect: { highWatermark: 2 } },
    { after: 'returns', expect: { leader: 2, isr: [1, 2, 3] } },
    { after: 'preferred', expect: { leader: 1, leaderEpoch: 2, beliefs: { '1': { leader: 1 } } } },
  ],
  breaks: [],
});
