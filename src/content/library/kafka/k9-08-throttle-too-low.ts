import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rule TH-5, which no recording confirms. */
export const scenario = defineScenario({
  id: 'throttle-too-low',
  number: 'K9.8',
  chapter: 'Clients, reassignment and retention',
  title: 'A throttled reassignment never finishes',
  summary:
    'The throttle is above the write rate, yet the new replica falls further behind. In-sync replication uses up the throttle too.',
  level: 'advanced',
  keywords: [
    'reassignment stuck',
    'reassignment still in progress',
    'new replica never catches up',
    'leader.replication.throttled.rate',
    'follower.replication.throttled.rate',
    'kafka-reassign-partitions',
    'KIP-73',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-73' }],
  config: {
    ...kafkaCluster({ kafka: { replicas: [1, 2], startAtRest: true } }),
    clients: { producers: [{ client: 'producer', config: {}, intervalMs: 4_000 }], consumers: [] },
  },
  opensAt: 'started',
  start: {
    label: 'start',
    name: 'A steady producer',
    text: 'The producer writes one record every 4 s to brokers 1 and 2. Each record counts as 1 MB here, so that is 250 kB/s.',
    subject: { topics: ['producer'] },
  },
  steps: [
    { command: { type: 'advanceClock', ms: 22_000 } },
    { command: { type: 'reassign', replicas: [1, 3], throttle: 300_000 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'started',
        name: 'A throttle of 300 kB/s',
        text: 'An operator moves broker 2’s replica to broker 3, with a throttle of 300 kB/s. That is more than the producer writes, so broker 3 should slowly catch up.',
        subject: { topics: ['throttle'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 40_000 },
      beat: {
        label: 'behind',
        name: 'Broker 3 falls behind',
        text: 'Broker 3 falls further behind, so the reassignment can never finish. What the leader sends to broker 2 is not delayed, but it counts against the throttle. Too little is left for broker 3.',
        subject: { topics: ['throttle'] },
      },
      question: {
        ask: 'Broker 3 has copied one of six records. In the next 40 s, the producer writes ten more, and 300 kB/s is enough for twelve. What will broker 3’s log end offset be?',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 7 },
          { answer: 13, ifOnly: 'only the new replica’s traffic counts against the throttle' },
          { answer: 16, ifOnly: 'the reassignment has no throttle' },
        ],
      },
    },
    { command: { type: 'reassign', replicas: [1, 3], throttle: 5_000_000 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'raised',
        name: 'The throttle is raised',
        text: 'The operator raises the throttle to 5 MB/s, and the reassignment completes. A leader’s throttle must exceed the write rate times the number of followers, old and new.',
        subject: { topics: ['throttle', 'isr'] },
      },
    },
  ],
  checks: [
    { after: 'started', expect: { replicas: [1, 2, 3], logEndOffset: { 1: 6, 3: 1 } } },
    { after: 'behind', expect: { replicas: [1, 2, 3], logEndOffset: { 1: 16, 2: 16 } } },
    { after: 'raised', expect: { replicas: [1, 3], isr: [1, 3] } },
  ],
  breaks: [],
});
