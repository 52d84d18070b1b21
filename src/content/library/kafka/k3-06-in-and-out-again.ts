import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules EX-2, EX-4, HW-1, SH-2; KAFKA-19996, which is still open. Each fetch returns one batch, and responses to
 * broker 2 take 1 s.
 */
export const scenario = defineScenario({
  id: 'in-and-out-again',
  number: 'K3.6',
  chapter: 'Rejoining the ISR',
  title: 'ISR flapping below min.insync.replicas',
  summary:
    'While the high watermark is stuck, a lagging follower can rejoin the ISR too easily. The next ISR check removes it again.',
  level: 'advanced',
  keywords: [
    'flapping',
    'ISR churn',
    'IsrShrinksPerSec',
    'IsrExpandsPerSec',
    'under min ISR',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'replica.lag.time.max.ms',
    'KAFKA-19996',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Flapping under a frozen high watermark',
      href: 'https://github.com/apache/kafka/pull/23024',
    },
    { of: 'proposal', id: 'KAFKA-19996' },
  ],
  covers: ['flapping follower'],
  internals: ['partitionEpoch'],
  config: {
    ...kafkaCluster({
      lagMs: 3_000,
      kafka: { brokerSessionTimeoutMs: 30_000, brokerHeartbeatIntervalMs: 1_000 },
    }),
    replicaFetchMaxBytes: 100,
  },
  opensAt: 'alone',
  start: {
    label: 'start',
    name: 'Lag limit of 3 s',
    text: 'Here replica.lag.time.max.ms is 3 s, so the leader checks for lagging followers every 1.5 s. min.insync.replicas is 2, and each fetch returns only one batch.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'advanceClock', ms: 750 } },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    { command: { type: 'produce', acks: '1', values: ['d'] } },
    { command: { type: 'produce', acks: '1', values: ['e'] } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'alone',
        name: 'ISR shrinks to the leader',
        text: 'Both followers freeze and are removed from the ISR. Writes with acks=1 have brought the leader’s log end offset to 5. The high watermark stays at 1, because the ISR is smaller than min.insync.replicas.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'open', delayMs: 1_000 } },
    {
      command: { type: 'resume', node: 2 },
      beat: {
        label: 'resume',
        name: 'Broker 2 resumes',
        text: 'Broker 2 resumes with only one of the five records. Each fetch response now takes 1 s to reach it.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'in',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 rejoins the ISR with its first fetch, although it is four records behind. Its fetch offset, 1, has already reached the stalled high watermark.',
      },
      question: {
        ask: 'Broker 2 is four records behind and is about to fetch from offset 1. The high watermark is stuck at 1. What will the ISR be a moment later?',
        corrects: 'M22',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1],
            ifOnly:
              'a follower must also be caught up to join an ISR that is below the minimum, as KAFKA-19996 proposes',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 450 },
      beat: {
        label: 'out',
        name: 'Broker 2 is removed again',
        text: 'The next ISR check removes broker 2 again, only 0.4 s after it joined. It was last caught up 5.3 s ago. Joining the ISR depends on a follower’s offset, but staying depends on its lag time.',
        subject: { topics: ['isr', 'lag'] },
      },
      question: {
        ask: 'Broker 2 has just rejoined, but it was last caught up 5 s ago. What will the ISR be after the leader’s next check, in 0.4 s?',
        about: { of: 'isr' },
        choices: [
          { answer: [1] },
          { answer: [1, 2], ifOnly: 'joining the ISR resets a follower’s lag timer' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['x'] },
      beat: {
        label: 'send x',
        name: 'Producer sends “x”',
        text: 'A producer sends “x” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'refused',
        name: '“x” is rejected',
        text: 'The leader rejects “x” with NOT_ENOUGH_REPLICAS. It would have accepted the same write a moment earlier, or half a second later.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'in again',
        name: 'Broker 2 rejoins again',
        text: 'Broker 2 fetches from offset 2 and rejoins the ISR again. With two ISR members, the high watermark can advance to 2.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_300 },
      beat: {
        label: 'again',
        name: 'ISR keeps flapping',
        text: 'Broker 2 leaves and rejoins once more, making five ISR changes in about 2 s. KAFKA-19996 proposes a fix: when the ISR is below the minimum, a follower must also be caught up before it can join.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'for good',
        name: 'Broker 2 catches up',
        text: 'Broker 2 finally has all five records and stays in the ISR. All the shrinking and expanding has brought the partition epoch to 8.',
      },
    },
  ],
  checks: [
    {
      after: 'alone',
      expect: { isr: [1], elr: [2, 3], logEndOffset: { 1: 5, 2: 1, 3: 1 }, highWatermark: 1 },
    },
    { after: 'in', expect: { isr: [1, 2], partitionEpoch: 2, logEndOffset: { 2: 1 } } },
    { after: 'out', expect: { isr: [1], elr: [2], partitionEpoch: 3, highWatermark: 1 } },
    { after: 'refused', expect: { requests: { 'send x': 'NOT_ENOUGH_REPLICAS' } } },
    { after: 'in again', expect: { isr: [1, 2], partitionEpoch: 4, highWatermark: 2 } },
    { after: 'again', expect: { isr: [1, 2], partitionEpoch: 6, highWatermark: 3 } },
    {
      after: 'for good',
      expect: { isr: [1, 2], partitionEpoch: 8, highWatermark: 5, logEndOffset: { 2: 5 } },
    },
  ],
  breaks: [],
});
