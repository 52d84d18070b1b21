import { defineScenario } from '#lessons/scenario';
import { clusterWith, send } from '../cluster';

/** Lesson 14. Rules MP-10 and MP-11. */
export const scenario = defineScenario({
  id: 'leader-imbalance',
  number: '14',
  chapter: 'The course',
  title: 'Leader imbalance',
  summary:
    'After restarts, one broker leads everything. A preferred leader election spreads the leaders again.',
  level: 'intermediate',
  keywords: [
    'leader skew',
    'uneven load',
    'hot broker',
    'preferred replica election',
    'auto.leader.rebalance.enable',
    'leader.imbalance.check.interval.seconds',
    'PreferredReplicaImbalanceCount',
    'kafka-leader-election',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'cluster/rolling-restart' },
    { of: 'recording', run: 'cluster/shutdown-single-replica' },
  ],
  config: clusterWith(
    [1, 2, 3],
    [
      {
        name: 'orders',
        minInsyncReplicas: 2,
        replicas: [
          [1, 2, 3],
          [2, 1, 3],
          [3, 1, 2],
        ],
      },
    ],
  ),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Preferred leaders',
    text: 'You stop one broker for an upgrade, and another gets twice its usual load. The first broker in a partition’s replica list is its preferred leader. Kafka spreads those evenly when it creates a topic, so each broker here starts out leading one partition.',
    subject: { topics: ['replicaList', 'controller'] },
  },
  steps: [
    { command: { type: 'shutdown', broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'shutdown',
        name: 'Broker 2 shuts down',
        text: 'Broker 2 shuts down, and broker 1 takes over orders-1. The controller picks the next in-sync replica in that partition’s list: 2, 1, 3. It does not consider how many partitions a broker already leads.',
        subject: { topics: ['replicaList', 'controller'] },
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'returns',
        name: 'Broker 2 only follows',
        text: 'Broker 2 rejoins every ISR, but it leads nothing. A returning broker causes an election only in partitions that have no leader.',
        subject: { topics: ['isr'] },
      },
      question: {
        ask: 'Broker 2 restarts. How many partitions will it lead once it has rejoined every ISR?',
        about: { of: 'leaderCount', broker: 2 },
        choices: [
          { answer: 0 },
          { answer: 1, ifOnly: 'a preferred leader takes over as soon as it is in sync' },
        ],
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 10_000 } },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'imbalanced',
        name: 'Broker 1 leads everything',
        text: 'Broker 3 restarts too, and now broker 1 leads all three partitions. Every partition is healthy, so an alert on under-replicated partitions will miss this leader imbalance.',
        subject: { topics: ['controller'] },
      },
    },
    { command: send('a', 'alice') },
    { command: send('b', 'dave') },
    { command: send('c', 'carol') },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'load',
        name: 'One broker takes all writes',
        text: '“a”, “b” and “c” go to three partitions, but all through broker 1. It serves every producer and every follower, and by default every consumer too.',
        subject: { topics: ['producer'] },
      },
    },
    { command: { type: 'electLeader', election: 'preferred' } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'preferred',
        name: 'A preferred election',
        text: 'A preferred leader election gives each broker its partition back. No records are copied, because the preferred leaders are already in sync. An operator requests it with kafka-leader-election.sh.',
        subject: { topics: ['replicaList', 'controller'] },
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 10_000 } },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'waiting',
        name: 'Broker 3 follows again',
        text: 'Broker 3 restarts again, and this time no operator steps in. Broker 1 has taken over orders-2. By default, the controller also runs a preferred election by itself, every five minutes.',
        subject: { topics: ['isr'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 255_000 },
      beat: {
        label: 'automatic',
        name: 'The periodic election',
        text: 'The controller’s periodic election gives orders-2 back to broker 3, its preferred leader. With auto.leader.rebalance.enable=false, the imbalance would stay until an operator acts.',
        subject: { topics: ['replicaList', 'controller'] },
      },
      question: {
        ask: 'Nobody touches the cluster. Which broker will lead orders-2 after the controller’s next periodic election?',
        about: { of: 'leader', partition: 'orders-2' },
        choices: [
          { answer: 3 },
          { answer: 1, ifOnly: 'auto.leader.rebalance.enable is false' },
          { answer: 2, ifOnly: 'the controller rotates the leadership among the replicas' },
        ],
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 10_000 } },
    { command: { type: 'electLeader', election: 'preferred', partition: 2 } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'too early',
        name: 'Only an ISR member can lead',
        text: 'Broker 3 shuts down once more, and now a preferred election for orders-2 fails. The preferred leader, broker 3, is not in the ISR. The operator gets PREFERRED_LEADER_NOT_AVAILABLE, and broker 1 keeps the partition.',
        subject: { topics: ['operator', 'isr', 'replicaList'] },
      },
    },
  ],
  tryIt: {
    question: 'Two brokers have restarted. When do they lead again?',
    explanation:
      'The controller checks for imbalance every five minutes, unless that is switched off. A preferred election does the same at once.',
    commands: [
      { type: 'shutdown', broker: 2 },
      { type: 'advanceClock', ms: 10_000 },
      { type: 'start', node: 2 },
      { type: 'advanceClock', ms: 5_000 },
      { type: 'shutdown', broker: 3 },
      { type: 'advanceClock', ms: 10_000 },
      { type: 'start', node: 3 },
      { type: 'advanceClock', ms: 60_000 },
    ],
    slider: {
      label: 'Time since the restarts:',
      varies: { of: 'number', commands: [7], field: 'ms' },
      unit: 'ms',
      from: 60_000,
      to: 420_000,
      step: 60_000,
    },
    switch: {
      label: 'auto.leader.rebalance.enable',
      varies: { of: 'setting', name: 'kafka.autoLeaderRebalance' },
      options: [{ value: 'true' }, { value: 'false' }],
    },
    outcome: 'mostLeaders',
    regions: [
      {
        name: 'Imbalanced',
        headline:
          'After {value}, every replica is in sync, but broker 1 still leads all {outcome} partitions.',
        tone: 'warn',
        when: [{ measure: 'mostLeaders', min: 2 }],
      },
      {
        name: 'Balanced',
        headline:
          'The controller’s periodic check has given each partition back to its preferred leader.',
      },
    ],
    shows: { at: 'end' },
    subject: { topics: ['replicaList'] },
  },
  conclusion: {
    takeaway:
      'One broker got all the traffic because restarted brokers come back as followers. A preferred election moves the leaders back, on request or every five minutes.',
    challenge: {
      task: 'Broker 3 is shut down. Give every partition its preferred leader again, without waiting five minutes.',
      hint: 'Restart broker 3 and run the clock, so that it is in the ISR. Then elect the preferred leader from the controller’s menu.',
      success:
        'Every partition has its preferred leader. Broker 3 had to rejoin the ISR first, and only an election could make it the leader again.',
      waitMs: 120_000,
      goal: [{ of: 'state', expect: { counts: { imbalancedPartitions: 0 } } }],
    },
    related: ['planned-move', 'order-not-length', 'rolling-restart'],
  },
  checks: [
    { after: 'start', expect: { leaderCounts: { 1: 1, 2: 1, 3: 1 } } },
    { after: 'shutdown', expect: { partitions: { 'orders-1': { leader: 1 } } } },
    { after: 'returns', expect: { counts: { underReplicatedPartitions: 0 } } },
    {
      after: 'imbalanced',
      expect: { leaderCounts: { 1: 3 }, counts: { underReplicatedPartitions: 0 } },
    },
    {
      after: 'load',
      expect: {
        partitions: {
          'orders-0': { highWatermark: 1 },
          'orders-1': { highWatermark: 1 },
          'orders-2': { highWatermark: 1 },
        },
      },
    },
    { after: 'preferred', expect: { counts: { imbalancedPartitions: 0 } } },
    {
      after: 'waiting',
      expect: { leaderCounts: { 1: 2 }, counts: { underReplicatedPartitions: 0 } },
    },
    { after: 'automatic', expect: { counts: { imbalancedPartitions: 0 } } },
    { after: 'too early', expect: { partitions: { 'orders-2': { leader: 1 } } } },
  ],
  breaks: [],
});
