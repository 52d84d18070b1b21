import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules FF-6, SH-2, SH-4. Follows the recording named/lag-idle, including its timeouts. */
export const scenario = defineScenario({
  id: 'idle-and-one-record',
  number: 'K2.3',
  chapter: 'Leaving the ISR',
  title: 'A frozen follower stays in the ISR of an idle partition',
  summary:
    'A follower stops fetching for four times the lag limit and stays in the ISR. A single new record then gets it removed.',
  level: 'intermediate',
  keywords: [
    'GC pause',
    'low traffic',
    'ISR shrink',
    'IsrShrinksPerSec',
    'under-replicated',
    'replica.lag.time.max.ms',
    'lastCaughtUpTimeMs',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'named/lag-idle' }],
  internals: ['partitionEpoch'],
  config: kafkaCluster({
    lagMs: 3_000,
    kafka: { brokerSessionTimeoutMs: 30_000, brokerHeartbeatIntervalMs: 1_000 },
  }),
  opensAt: 'pause',
  start: {
    label: 'start',
    name: 'Lag limit of 3 s',
    text: 'Here replica.lag.time.max.ms is 3 s, so the leader checks for lagging followers every 1.5 s. The session timeout is 30 s, long enough that the controller will not fence any broker.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'in sync',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers. Every log end offset and every high watermark is 1.',
      },
    },
    {
      command: { type: 'pause', node: 3 },
      beat: {
        label: 'pause',
        name: 'Broker 3 freezes',
        text: 'Broker 3 freezes, as it would in a long GC pause. It sends no fetches and no heartbeats. Meanwhile, no records are being produced.',
        subject: { topics: ['heartbeats'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: '12 s later',
        name: 'Broker 3 stays in the ISR',
        text: 'After 12 s and eight ISR checks, broker 3 is still in the ISR. Its log end offset matches the leader’s, so it counts as in sync even without fetching.',
        subject: { topics: ['isr', 'lag'] },
      },
      question: {
        ask: 'Broker 3 will not fetch for 12 s. replica.lag.time.max.ms is 3 s, and no records are being produced. What will the ISR be then?',
        corrects: 'M19',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 2],
            ifOnly: 'the leader measures lag as the time since a follower’s last fetch',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends a single record, “b”, with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'one behind',
        name: 'Broker 3 is out of sync',
        text: 'Appending “b” immediately puts broker 3 out of sync. Its last caught-up fetch was 12.5 s ago. It stays in the ISR until the next check, and holds back the high watermark until then.',
        subject: { topics: ['isr', 'lag'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_500 },
      beat: {
        label: 'out',
        name: 'Broker 3 leaves the ISR',
        text: 'The next ISR check removes broker 3, less than a second after “b” arrived. Lag is measured from the follower’s last caught-up fetch, not from the first record it missed.',
        subject: { topics: ['isr', 'lag'] },
      },
      question: {
        ask: 'Broker 3 is missing “b”, which was appended a moment ago. The next ISR check is due within 1.5 s. What will the ISR be afterwards?',
        corrects: 'M19',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'the 3 s lag limit is measured from the first record that a follower missed',
          },
        ],
      },
    },
    {
      command: { type: 'resume', node: 3 },
      beat: {
        label: 'resume',
        name: 'Broker 3 resumes',
        text: 'Broker 3 resumes. Its session never expired, so it was not fenced.',
        subject: { topics: ['heartbeats'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 200 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 fetches “b” and rejoins the ISR within 0.1 s. Leaving and rejoining have brought the partition epoch to 2.',
      },
    },
  ],
  checks: [
    { after: 'in sync', expect: { highWatermarks: { 1: 1, 2: 1, 3: 1 } } },
    { after: '12 s later', expect: { isr: [1, 2, 3], partitionEpoch: 0, maximalIsr: null } },
    {
      after: 'one behind',
      expect: { isr: [1, 2, 3], logEndOffset: { 1: 2, 2: 2, 3: 1 }, highWatermark: 1 },
    },
    { after: 'out', expect: { isr: [1, 2], partitionEpoch: 1, highWatermark: 2, fenced: [] } },
    {
      after: 'back',
      expect: { isr: [1, 2, 3], partitionEpoch: 2, leaderEpoch: 0, logEndOffset: { 3: 2 } },
    },
  ],
  breaks: [],
});
