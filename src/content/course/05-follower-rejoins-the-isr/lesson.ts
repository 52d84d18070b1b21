import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 5. The follower leaves by a crash, which shows the controller’s own way of shrinking the ISR. */
export const scenario = defineScenario({
  id: 'follower-rejoins-the-isr',
  number: '5',
  chapter: 'The course',
  title: 'A follower rejoins the ISR',
  summary:
    'A crashed follower restarts and catches up. The leader proposes adding it to the ISR, and the controller decides.',
  level: 'beginner',
  keywords: [
    'ISR expand',
    'under-replicated',
    'broker restart',
    'heartbeat',
    'IsrExpandsPerSec',
    'UnderReplicatedPartitions',
    'broker.session.timeout.ms',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-841' }],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Heartbeats and sessions',
    text: 'One of your brokers has crashed, yet Kafka still lists it as in sync. The controller tracks which brokers are alive. Each sends it a heartbeat every 2 s. After 9 s without one, that broker’s session expires.',
    subject: { topics: ['heartbeats'] },
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'healthy',
        name: 'All replicas store “a”',
        text: 'The producer sends “a”, and all three replicas store it. Every broker is running and in the ISR.',
        subject: { topics: ['producer', 'isr'] },
      },
    },
    { command: { type: 'crash', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'crash',
        name: 'Broker 3 crashes',
        text: 'Broker 3 crashes, and its heartbeats stop. It is still in the ISR. In this lesson, replica.lag.time.max.ms has its default value of 30 s.',
        subject: { topics: ['heartbeats'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 4_999 },
      beat: {
        label: 'fenced',
        name: 'The controller removes it',
        text: 'The session expires, so the controller fences broker 3 and removes it from the ISR. A fenced broker cannot lead or join an ISR. To rejoin, broker 3 must be unfenced and have every committed record, because any ISR member may lead next.',
        subject: { topics: ['heartbeats', 'isr'], brokers: [3] },
      },
      question: {
        ask: 'The lag limit is 30 s. What is the ISR 9 s after the crash?',
        corrects: 'M20',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          { answer: [1, 2, 3], ifOnly: 'only the leader’s lag check can remove a follower' },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b', 'c'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'missed',
        name: 'Writes continue',
        text: 'Brokers 1 and 2 commit “b” and “c” without broker 3. UnderReplicatedPartitions has risen to 1. IsrShrinksPerSec stays at 0, because it counts only the shrinks that the leader proposes.',
        subject: { topics: ['producer', 'isr'], brokers: [1, 2] },
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 3_052 },
      beat: {
        label: 'caught up',
        name: 'Broker 3 catches up',
        text: 'Broker 3 restarts and fetches the records that it missed. A follower can fetch while it is outside the ISR. Broker 3 cannot rejoin yet, because it is still fenced.',
        subject: { topics: ['fetchResponse'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 504 },
      beat: {
        label: 'proposed',
        name: 'The leader proposes',
        text: 'The leader asks the controller to add broker 3 to the ISR. Broker 3 is no longer fenced, and its latest fetch has reached the high watermark. It does not have to reach the leader’s log end offset.',
        subject: { topics: ['alterPartition', 'isr', 'highWatermark'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'rejoined',
        name: 'Broker 3 is back in the ISR',
        text: 'Broker 3 is back in the ISR. The change was accepted and has reached every broker, just as a shrink does. On the leader, IsrExpandsPerSec counts one expansion, and UnderReplicatedPartitions returns to 0.',
        subject: { topics: ['isr'], brokers: [3] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['d'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'three copies',
        name: 'Three copies again',
        text: 'New records are committed with three copies again. If IsrShrinksPerSec and IsrExpandsPerSec keep moving in your cluster, a follower is flapping. Check its disk, network and garbage collection.',
        subject: { topics: ['isr'] },
      },
    },
  ],
  tryIt: {
    question: 'Does a faster restart bring a follower back sooner?',
    explanation:
      'A broker registers about 3 s after it starts, but not while its old session lasts. Until then, its old process still counts as an ISR member.',
    commands: [
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'crash', node: 3 },
      { type: 'produce', acks: 'all', values: ['b'] },
      { type: 'advanceClock', ms: 12_000 },
      { type: 'start', node: 3 },
      { type: 'advanceClock', ms: 15_000 },
    ],
    slider: {
      label: 'Broker 3 crashes, and starts after',
      varies: { of: 'length', commands: [2] },
      unit: 'ms',
      from: 1_000,
      to: 21_000,
      step: 2_000,
      start: 13_000,
    },
    switch: {
      label: 'broker.session.timeout.ms',
      varies: { of: 'setting', name: 'kafka.brokerSessionTimeoutMs' },
      options: [
        { value: '9000', name: '9 s' },
        { value: '18000', name: '18 s' },
      ],
    },
    outcome: 'outOfSyncTime',
    outcomeLabel: 'Time from the crash until it rejoins',
    regions: [
      {
        name: 'Waits for its old session',
        headline: 'Broker 3 must wait until its old session expires, and rejoins after {outcome}.',
        tone: 'warn',
        when: [{ measure: 'rejectedRegistrations', min: 1 }],
        shows: { at: 'measure', measure: 'rejectedRegistrations' },
        subject: { topics: ['heartbeats', 'controller'], brokers: [3] },
      },
      {
        name: 'No extra wait',
        headline: 'Broker 3 registers, catches up, and is back in the ISR after {outcome}.',
      },
    ],
    subject: { topics: ['isr'] },
  },
  conclusion: {
    takeaway:
      'A crashed broker leaves the ISR when its session expires. To rejoin, it must be unfenced and reach the high watermark. Again, the leader proposes and the controller decides.',
    challenge: {
      task: 'Take broker 2 out of the ISR without a crash or a shutdown. Then bring it back.',
      hint: 'A long pause stops heartbeats too. Pause broker 2, run the clock, and then resume it.',
      success:
        'Broker 2 left the ISR and is back. A leader proposes adding a follower once it fetches again and has reached the high watermark.',
      waitMs: 120_000,
      goal: [
        { of: 'outOfSync', broker: 2 },
        { of: 'inSync', broker: 2 },
      ],
    },
    related: ['as-far-as-the-watermark', 'in-and-out-again', 'rolling-restart'],
  },
  checks: [
    { after: 'crash', expect: { isr: [1, 2, 3] } },
    { after: 'fenced', expect: { isr: [1, 2], fenced: [3] } },
    { after: 'missed', expect: { highWatermark: 3, logEndOffset: { '3': 1 } } },
    { after: 'caught up', expect: { isr: [1, 2], fenced: [3], logEndOffset: { '3': 3 } } },
    {
      after: 'proposed',
      expect: { isr: [1, 2], fenced: [], maximalIsr: [1, 2, 3], inFlight: ['AlterPartition'] },
    },
    { after: 'rejoined', expect: { isr: [1, 2, 3], beliefs: { '1': { isr: [1, 2, 3] } } } },
    { after: 'three copies', expect: { highWatermark: 4, logEndOffset: { '3': 4 } } },
  ],
  breaks: [],
});
