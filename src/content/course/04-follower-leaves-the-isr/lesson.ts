import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 4. Broker 3 still reaches the controller, so only the leader can notice that it lags. */
export const scenario = defineScenario({
  id: 'follower-leaves-the-isr',
  number: '4',
  chapter: 'The course',
  title: 'A follower falls out of the ISR',
  summary:
    'The leader notices a lagging follower and proposes a smaller ISR. The controller decides and tells every broker.',
  level: 'beginner',
  keywords: [
    'ISR shrink',
    'under-replicated',
    'replica lag',
    'IsrShrinksPerSec',
    'UnderReplicatedPartitions',
    'UnderMinIsrPartitionCount',
    'KIP-497',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-497' }],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'The controller',
    text: 'Your producer has waited six seconds, although every broker is running. To see why, watch the ISR. The controller, which manages the cluster, keeps the official record of each partition’s leader and ISR.',
    subject: { topics: ['controller', 'isr'] },
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'healthy',
        name: 'All replicas store “a”',
        text: 'The producer sends “a”, and all three replicas store it. The whole ISR keeps up, so the record is committed and acknowledged at once.',
        subject: { topics: ['producer', 'isr'] },
      },
    },
    { command: { type: 'disconnect', node: 3, peer: 1 } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'waiting',
        name: 'Broker 3 cannot fetch',
        text: 'Broker 3 loses its connection to the leader and cannot fetch “b”. Broker 3 is still in the ISR, so “b” is not committed, and the producer waits.',
        subject: { topics: ['network', 'producer'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'lagging',
        name: 'The lag grows',
        text: 'The leader tracks how long ago each follower was last caught up. Lag is measured in time, not in records. The limit is replica.lag.time.max.ms: 10 s here, and 30 s by default.',
        subject: { topics: ['lag'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_041 },
      beat: {
        label: 'proposed',
        name: 'The leader proposes',
        text: 'The leader asks the controller to remove broker 3 from the ISR. This request is called AlterPartition. The leader checks its followers periodically, every 5 s here, and has just found broker 3 over the limit.',
        subject: { topics: ['alterPartition', 'isr'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'accepted',
        name: 'The controller decides',
        text: 'The controller accepts, and writes the new ISR to its metadata log. That log records every change to the cluster. Until the controller confirms the change, the leader keeps waiting for broker 3.',
        subject: { topics: ['metadata', 'isr'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 31 },
      beat: {
        label: 'confirmed',
        name: 'The write completes',
        text: 'The leader gets the confirmation, commits “b” and acknowledges it. Brokers 1 and 2 are now the whole ISR, and both have the record. The producer saw a 10 s delay, but no error.',
        subject: { topics: ['produce', 'isr'], brokers: [1, 2] },
      },
      question: {
        ask: 'Broker 3 never received “b”. What response does the producer get once the controller confirms?',
        corrects: 'M02',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
            ifOnly: 'the write needs every replica that was in the ISR when it arrived',
          },
          { answer: 'none', ifOnly: 'acks=all waits for all replicas, in sync or not' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 16 },
      beat: {
        label: 'propagated',
        name: 'Every broker learns',
        text: 'The other brokers learn the new ISR from the metadata log. Every broker fetches that log from the controller and applies the change a few milliseconds later. The leader does not notify anyone.',
        subject: { topics: ['metadata'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'metrics',
        name: 'The metrics move',
        text: 'Writes are fast again, but the partition is under-replicated. On the leader, IsrShrinksPerSec has counted one shrink, and UnderReplicatedPartitions is 1. UnderMinIsrPartitionCount stays at 0, because two replicas are still in sync.',
        subject: { topics: ['isr', 'minIsr'], brokers: [3] },
      },
    },
  ],
  conclusion: {
    takeaway:
      'Your producer was waiting for a stuck follower to leave the ISR. The leader notices the lag and proposes a smaller ISR, and the controller decides.',
    challenge: {
      task: 'Make the leader remove broker 2 from the ISR too, while broker 2 keeps running. A follower that has every record is not lagging.',
      hint: 'Click the wire between brokers 2 and 1 to disconnect them. Then send a record: a follower lags only if it is missing something.',
      success:
        'The leader had not seen broker 2 catch up within replica.lag.time.max.ms, so it asked the controller to remove it.',
      waitMs: 120_000,
      goal: [{ of: 'removedByLeader', broker: 2 }],
    },
    related: ['slow-follower', 'two-clocks', 'the-answer-is-lost'],
  },
  tryIt: {
    question: 'How long does the producer have to wait?',
    explanation:
      'The leader checks periodically, so a removal comes after the limit. A lower limit shortens the wait, but also removes followers that are briefly late.',
    commands: [
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'advanceClock', ms: 600 },
      { type: 'disconnect', node: 3, peer: 1, holds: true },
      { type: 'produce', acks: 'all', values: ['b'] },
      { type: 'advanceClock', ms: 20_000 },
      { type: 'reconnect', node: 3, peer: 1 },
      { type: 'advanceClock', ms: 9_400 },
    ],
    slider: {
      label: 'Broker 3 is disconnected for',
      varies: { of: 'length', commands: [2] },
      unit: 'ms',
      from: 1_000,
      to: 28_000,
      step: 1_000,
      start: 4_000,
    },
    switch: {
      label: 'replica.lag.time.max.ms',
      varies: { of: 'setting', name: 'replicaLagTimeMaxMs' },
      options: [
        { value: '10000', name: '10 s' },
        { value: '20000', name: '20 s' },
      ],
    },
    outcome: 'producerWait',
    regions: [
      {
        name: 'Stays in the ISR',
        headline:
          'The producer waits {outcome} for broker 3, which is about to reconnect and fetch “b”.',
        when: [{ measure: 'smallestIsr', min: 3 }],
        shows: { at: 'repair' },
        subject: { topics: ['lag', 'producer', 'isr', 'network'] },
      },
      {
        name: 'Removed from the ISR',
        headline: 'The wait ends after {outcome}, when broker 3 is removed from the ISR.',
        tone: 'warn',
      },
    ],
    subject: { topics: ['producer', 'isr', 'network'] },
  },
  checks: [
    { after: 'waiting', expect: { isr: [1, 2, 3], highWatermark: 1, promises: { pending: 1 } } },
    { after: 'lagging', expect: { isr: [1, 2, 3] } },
    { after: 'proposed', expect: { isr: [1, 2, 3], inFlight: ['AlterPartition'] } },
    {
      after: 'accepted',
      expect: { isr: [1, 2], highWatermark: 1, beliefs: { '1': { isr: [1, 2, 3] } } },
    },
    { after: 'confirmed', expect: { highWatermark: 2, promises: { acknowledged: 2 } } },
    { after: 'propagated', expect: { isr: [1, 2] } },
    { after: 'metrics', expect: { highWatermark: 3, logEndOffset: { '3': 1 } } },
  ],
  breaks: [],
});
