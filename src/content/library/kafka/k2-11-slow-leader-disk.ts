import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rule SF-9, which no recording confirms. */
export const scenario = defineScenario({
  id: 'slow-leader-disk',
  number: 'K2.11',
  chapter: 'Leaving the ISR',
  title: 'A leader with a slow disk removes healthy followers',
  summary:
    'The leader’s disk is slow to serve fetches. The leader blames its followers, shrinks the ISR to itself, and keeps leading.',
  level: 'advanced',
  keywords: [
    'slow disk',
    'disk latency',
    'I/O wait',
    'ISR shrinks to the leader',
    'degraded storage',
    'gray failure',
    'KIP-501',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'proposal', id: 'KAFKA-8733' },
    { of: 'proposal', id: 'KIP-501' },
  ],
  config: kafkaCluster({ lagMs: 10_000, kafka: { startAtRest: true } }),
  opensAt: 'reading',
  start: {
    label: 'start',
    name: 'Three replicas in sync',
    text: 'All three replicas are in sync, and replica.lag.time.max.ms is 10 s. The followers and the network stay healthy throughout this scenario.',
  },
  steps: [
    { command: { type: 'slowLogDir', broker: 1, delayMs: 25_000 } },
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'reading',
        name: 'The leader’s disk is slow',
        text: 'The leader’s disk becomes slow, and reading “a” for the followers takes 25 s. Both followers wait for the response. They cannot fetch again before it arrives.',
        subject: { topics: ['logDirs', 'lag'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 14_000 },
      beat: {
        label: 'alone',
        name: 'Both followers are removed',
        text: 'The leader removes both healthy followers from the ISR. Its ISR check sees only that they have not caught up for 10 s. It does not know that its own disk is the cause.',
        subject: { topics: ['isr', 'logDirs'] },
      },
      question: {
        ask: 'Only broker 1 has a fault. What will the ISR be once the followers have waited for more than 10 s?',
        about: { of: 'isr' },
        choices: [
          { answer: [1] },
          { answer: [2, 3], ifOnly: 'a leader resigns when its disk is slow' },
          {
            answer: [1, 2, 3],
            ifOnly: 'a pending fetch keeps a follower in sync, as KIP-501 proposed',
          },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'rejected',
        name: 'Writes are rejected',
        text: 'The leader rejects “b” with NOT_ENOUGH_REPLICAS, and keeps leading. Its heartbeats still arrive, so the controller sees no fault. When all followers drop out together, suspect the leader.',
        subject: { topics: ['produce', 'minIsr', 'heartbeats'] },
      },
    },
    { command: { type: 'repairLogDir', broker: 1 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'recovered',
        name: 'The disk recovers',
        text: 'The disk recovers, and both followers copy “a” and rejoin the ISR. A disk that is only slow never goes offline, so no restart is needed.',
        subject: { topics: ['isr', 'logDirs'] },
      },
    },
  ],
  checks: [
    { after: 'reading', expect: { isr: [1, 2, 3], values: { 1: ['a'], 2: [], 3: [] } } },
    { after: 'alone', expect: { leader: 1, fenced: [] } },
    { after: 'rejected', expect: { leader: 1, leaderEpoch: 0, promises: { refused: 1 } } },
    { after: 'recovered', expect: { isr: [1, 2, 3], highWatermark: 1 } },
  ],
  breaks: [],
});
