import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 7. The controller’s links hold their messages instead of dropping them, so that the stale requests do arrive. */
export const scenario = defineScenario({
  id: 'deposed-leader-is-fenced',
  number: '7',
  chapter: 'The course',
  title: 'Two leaders for one partition',
  summary:
    'A replaced leader still thinks it leads. The leader epoch decides what becomes of its requests.',
  level: 'intermediate',
  keywords: [
    'split brain',
    'deposed leader is fenced',
    'FENCED_LEADER_EPOCH',
    'zombie leader',
    'network partition',
    'stale epoch',
    'fencing',
    'FencedLeaderEpochException',
    'AlterPartition',
    'KIP-320',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-320' }],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'A leader that seems dead',
    text: 'During a network fault, two of your brokers both say that they lead one partition. An unreachable leader can be replaced without knowing it. That is why fetch and AlterPartition requests carry the sender’s leader epoch.',
    subject: { topics: ['leaderEpoch'] },
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'healthy',
        name: 'All replicas store “a”',
        text: 'The producer sends “a”, and all three replicas store it. They all agree that broker 1 is the leader in epoch 0.',
        subject: { topics: ['producer', 'leaderEpoch'] },
      },
    },
    { command: { type: 'disconnect', node: 1, peer: 2 } },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'held' } },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'held' } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'partition',
        name: 'The network fails',
        text: 'A network fault separates broker 1 from the controller and from broker 2. Broker 1 appends “b”, and broker 3 copies it. The record cannot be committed without broker 2.',
        subject: { topics: ['network'] },
      },
    },
    { command: { type: 'advanceClock', ms: 7_900 } },
    { command: { type: 'setLink', from: 'controller', to: 3, state: 'held' } },
    {
      command: { type: 'advanceClock', ms: 1_100 },
      beat: {
        label: 'deposed',
        name: 'Two brokers think they lead',
        text: 'The controller elects broker 2 in epoch 1, but broker 1 still thinks it leads. Broker 1 is fenced, which means only that its session has expired. Broker 3 has not heard the news either, and keeps fetching from broker 1.',
        subject: { topics: ['leaderEpoch', 'controller', 'heartbeats'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_041 },
      beat: {
        label: 'proposed',
        name: 'The old leader proposes',
        text: 'Broker 1 tries to remove broker 2, the real leader, from the ISR. Broker 1 sees only a lagging follower. Its request is stuck in the network. If it succeeded, broker 1 would acknowledge “b”, which the real leader lacks.',
        subject: { topics: ['alterPartition'], brokers: [1] },
      },
    },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'fenced',
        name: 'The controller rejects it',
        text: 'The controller rejects the AlterPartition request with FENCED_LEADER_EPOCH. The request carries leader epoch 0, and the current one is 1. A fenced request has an old epoch, whereas a fenced broker has lost contact with the controller.',
        subject: { topics: ['alterPartition', 'leaderEpoch'], brokers: [1] },
      },
      question: {
        ask: 'The network now lets broker 1’s AlterPartition request through. How does the controller respond?',
        corrects: 'M23',
        about: { of: 'error', in: 'AlterPartitionAnswered' },
        choices: [
          { answer: 'FENCED_LEADER_EPOCH' },
          { answer: 'none', ifOnly: 'broker 1 is still the leader in the current epoch' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'the controller checks the size of the proposed ISR instead of the epoch',
          },
        ],
      },
    },
    { command: { type: 'advanceClock', ms: 30 } },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'steps down',
        name: 'The old leader steps down',
        text: 'Broker 1 learns of epoch 1 and steps down. The producer gets NOT_LEADER_OR_FOLLOWER for “b” instead of a false acknowledgement, and can retry.',
        subject: { topics: ['produce', 'leaderEpoch'], brokers: [1] },
      },
      question: {
        ask: 'Broker 1 is about to hear from the controller. What response does the producer then get for “b”?',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'NOT_LEADER_OR_FOLLOWER' },
          {
            answer: 'acknowledged',
            ifOnly:
              'acks=all does not have to wait for broker 2, which is in the ISR and lacks “b”',
          },
          { answer: 'none', ifOnly: 'broker 1 hands its waiting requests over to the new leader' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'stale fetch',
        name: 'A stale fetch is rejected',
        text: 'Broker 1 rejects broker 3’s fetch, also with FENCED_LEADER_EPOCH. Broker 3 has not heard of epoch 1, so its fetch still carries epoch 0. It now stops fetching until it learns the new leader.',
        subject: { topics: ['fetch'], brokers: [1, 3] },
      },
    },
    { command: { type: 'reconnect', node: 1, peer: 2 } },
    { command: { type: 'setLink', from: 'controller', to: 3, state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 33_000 },
      beat: {
        label: 'recovered',
        name: 'One leader again',
        text: 'The network recovers, and brokers 1 and 3 follow broker 2. Both have removed “b”, which was never committed. Leader epochs told them what to remove.',
        subject: { topics: ['truncation'] },
      },
    },
  ],
  tryIt: {
    question: 'What happens to writes that reach an isolated leader?',
    explanation:
      'A deposed leader cannot commit anything, so it never acknowledges a write with acks=all.',
    commands: [
      { type: 'disconnect', node: 1, holds: true },
      { type: 'advanceClock', ms: 1_500 },
      { type: 'produce', acks: '1', values: ['a'], broker: 1 },
      { type: 'advanceClock', ms: 4_000 },
      { type: 'produce', acks: '1', values: ['b'], broker: 1 },
      { type: 'advanceClock', ms: 4_000 },
      { type: 'produce', acks: '1', values: ['c'], broker: 1 },
      { type: 'advanceClock', ms: 4_000 },
      { type: 'produce', acks: '1', values: ['d'], broker: 1 },
      { type: 'advanceClock', ms: 4_000 },
      { type: 'reconnect', node: 1 },
      { type: 'advanceClock', ms: 4_000 },
    ],
    slider: {
      label: 'Broker 1 is isolated for',
      varies: { of: 'length', commands: [0] },
      unit: 'ms',
      from: 2_000,
      to: 17_000,
      step: 1_000,
      start: 4_000,
    },
    switch: {
      label: 'acks',
      varies: { of: 'setting', name: 'acks' },
      options: [{ value: '1' }, { value: 'all' }],
    },
    outcome: 'lost',
    regions: [
      {
        name: 'Stays the leader',
        headline:
          'The network is about to recover, before any election, so no record will be lost.',
        when: [{ measure: 'leaderChanges', max: 0 }],
      },
      {
        name: 'Deposed, and loses records',
        headline: 'Broker 1 is deposed, and {outcome} records that it acknowledged are lost.',
        tone: 'bad',
        when: [{ measure: 'lost', min: 1 }],
      },
      {
        name: 'Deposed, nothing acknowledged',
        headline: 'The controller deposes broker 1, which has acknowledged none of its records.',
        tone: 'warn',
      },
    ],
    shows: { at: 'repair' },
    subject: { topics: ['producer', 'leaderEpoch', 'network', 'controller'] },
  },
  conclusion: {
    takeaway:
      'Two brokers can both think they lead, but only the newer leader can commit new records. The controller and the brokers reject requests with an old leader epoch.',
    challenge: {
      task: 'Replace broker 2 as the leader without letting it find out. Then test whether it can still commit an acks=all record.',
      hint: 'Isolate broker 2 from the cluster, and produce with acks=all before you run the clock.',
      success:
        'Broker 2 appended the acks=all record, but never acknowledged it. The new leader does not fetch from it, and broker 2 cannot shrink the ISR with an old epoch.',
      // Differs from the limit of release 0.3, so that released-goals.ts can grade older attempts as before.
      waitMs: 150_000,
      goal: [
        { of: 'deposed', broker: 2 },
        { of: 'event', event: { type: 'ProduceFailed', broker: 2 } },
      ],
    },
    related: ['cut-off-leader', 'frozen-leader', 'stale-alter-partition'],
  },
  checks: [
    { after: 'partition', expect: { logEndOffset: { '1': 2, '2': 1, '3': 2 }, highWatermark: 1 } },
    {
      after: 'deposed',
      expect: {
        leader: 2,
        beliefs: { '1': { leader: 1 }, '2': { leader: 2 }, '3': { leader: 1 } },
      },
    },
    { after: 'proposed', expect: { isr: [2, 3], inFlight: ['AlterPartition'] } },
    { after: 'fenced', expect: { isr: [2, 3], leader: 2, highWatermarks: { '1': 1 } } },
    {
      after: 'steps down',
      expect: {
        beliefs: { '1': { leader: 2 }, '3': { leader: 1 } },
        promises: { acknowledged: 1, pending: 0 },
        inFlight: ['Fetch'],
      },
    },
    { after: 'stale fetch', expect: { beliefs: { '3': { leader: 1 } }, inFlight: ['FetchReply'] } },
    { after: 'recovered', expect: { isr: [1, 2, 3], values: { '1': ['a'], '3': ['a'] } } },
  ],
  breaks: [],
});
