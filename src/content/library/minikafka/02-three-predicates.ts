import { defineScenario } from '#lessons/scenario';

/** Based on the recorded runs isr-offset-lag-boundary, isr-time-lag-boundary and chapter-exercise-1. */
export const scenario = defineScenario({
  id: 'three-predicates',
  number: '6.2',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'MiniKafka’s three conditions for ISR membership',
  summary:
    'A follower needs low lag, a recent fetch and every committed record. Each condition is tested at its limit.',
  level: 'beginner',
  keywords: [
    'follower lag',
    'ISR shrink',
    'replica.lag.time.max.ms',
    'replica.lag.max.messages',
    'replica_lag_max_offsets',
  ],
  modelId: 'minikafka',
  internals: ['fetchTimers'],
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 1,
    replicaLagMaxOffsets: 1,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'late',
  start: {
    label: 'start',
    name: 'The three conditions',
    text: 'Your follower is running, yet it has dropped out of the ISR. An ISR refresh checks three conditions, shown as lamps. They concern the follower’s lag, its last fetch, and whether its log end offset (LEO) reaches the high watermark (HW).',
  },
  steps: [
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'near',
        name: 'Lag is at the limit',
        text: 'Broker 2 stays in the ISR, because a lag equal to the limit is allowed. Its log is still empty, so the high watermark stays at 0.',
      },
      question: {
        ask: 'Broker 2 is one record behind, and the lag limit is 1. Which brokers are in the ISR after a refresh?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          { answer: [1], ifOnly: 'the lag has to be strictly below the limit' },
        ],
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'far',
        name: 'Lag exceeds the limit',
        text: 'Broker 2 falls two records behind and leaves the ISR. With only the leader in the ISR, the high watermark jumps to 2. Kafka would keep broker 2 for now, because it measures lag only in time.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'back',
        name: 'Broker 2 catches up',
        text: 'Broker 2 fetches both records and rejoins the ISR. Every fetch round ends with an ISR refresh, and broker 2 meets all three conditions again. In Kafka, the controller has to accept each ISR change.',
      },
    },
    { command: { type: 'advanceClock', ms: 10_000 } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'on time',
        name: '10 s without a fetch',
        text: 'Broker 2 stays in the ISR after exactly 10 s without a fetch. Again, a value equal to the limit is allowed. MiniKafka checks the time only during an ISR refresh, and Kafka’s leader does so periodically.',
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'late',
        name: 'The time limit is exceeded',
        text: 'One millisecond later, broker 2 leaves the ISR, even though it has every record. MiniKafka checks only when the follower last fetched. Kafka checks when the follower was last caught up.',
      },
      question: {
        ask: 'Broker 2 has every record, but its last fetch is now 1 ms older than the limit. Which brokers are in the ISR after a refresh?',
        about: { of: 'isr' },
        choices: [
          {
            answer: [1, 2],
            ifOnly: 'the time limit is longer, or only the contents of the log matter',
          },
          { answer: [1] },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'visit',
        name: 'An empty fetch is enough',
        text: 'Broker 2 rejoins the ISR after a fetch that returns no records. There was nothing to copy, but the fetch updated its last fetch time.',
      },
    },
    {
      command: { type: 'removeFromIsr', broker: 2 },
      beat: {
        label: 'removed',
        name: 'Broker 2 is removed manually',
        text: 'A command removes broker 2 from the ISR. Broker 2 still meets all three conditions, so a refresh right now would add it back without a fetch. In Kafka, only a fetch brings a follower back.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'uncovered',
        name: 'Behind the high watermark',
        text: 'Broker 2 stays out of the ISR because its log ends below the high watermark. Its lag and fetch time are within the limits. However, the leader committed “c” on its own, and every ISR member must have every committed record.',
      },
      question: {
        ask: 'Broker 2 fetched recently and is one record behind. Its log ends at 2, and the high watermark is 3. Which brokers are in the ISR after a refresh?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2], ifOnly: 'the high watermark is still 2 at the time of the refresh' },
          { answer: [1] },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'covering',
        name: 'All three conditions are met',
        text: 'Broker 2 fetches “c” and rejoins the ISR. Low lag was not enough. The follower also needed every committed record.',
      },
    },
  ],
  tryIt: {
    question: 'Broker 2 stops fetching. When does a refresh remove it?',
    explanation: 'One failed condition is enough. A value that equals its limit still passes.',
    commands: [
      { type: 'produce', acks: '1', values: ['a'] },
      { type: 'produce', acks: '1', values: ['b'] },
      { type: 'advanceClock', ms: 4_000 },
      { type: 'refreshIsr' },
    ],
    slider: {
      label: 'The refresh comes after',
      varies: { of: 'number', commands: [2], field: 'ms' },
      unit: 'ms',
      from: 2_000,
      to: 16_000,
      step: 1_000,
      start: 4_000,
    },
    switch: {
      label: 'Records that it misses',
      varies: { of: 'count', commands: [0, 1] },
      start: '1',
      options: [{ value: '0' }, { value: '1' }, { value: '2' }],
    },
    outcome: 'finalIsr',
    regions: [
      {
        name: 'Stays in the ISR',
        headline: 'After {value}, broker 2 meets all three conditions and stays in the ISR.',
        when: [{ measure: 'finalIsr', min: 2 }],
      },
      {
        name: 'Too far behind',
        headline: 'Broker 2 lags by two records, so the refresh removes it.',
        tone: 'warn',
        when: [{ measure: 'logLength', min: 2 }],
      },
      {
        name: 'Fetched too long ago',
        headline: 'Broker 2 has not fetched for {value}, so the refresh removes it.',
        tone: 'warn',
      },
    ],
    shows: { at: 'last', event: { type: 'IsrChanged' } },
  },
  conclusion: {
    takeaway:
      'A refresh keeps or admits a follower only if it is close enough, has fetched recently enough, and has every committed record.',
    related: ['follower-leaves-the-isr', 'old-leader-returns'],
  },
  checks: [
    { after: 'near', expect: { isr: [1, 2], highWatermark: 0, logEndOffset: { 1: 1, 2: 0 } } },
    { after: 'far', expect: { isr: [1], highWatermark: 2 } },
    { after: 'back', expect: { isr: [1, 2], logEndOffset: { 2: 2 } } },
    { after: 'on time', expect: { isr: [1, 2] } },
    { after: 'late', expect: { isr: [1], logEndOffset: { 1: 2, 2: 2 } } },
    { after: 'visit', expect: { isr: [1, 2], logEndOffset: { 2: 2 } } },
    { after: 'removed', expect: { isr: [1] } },
    { after: 'uncovered', expect: { isr: [1], highWatermark: 3, logEndOffset: { 1: 3, 2: 2 } } },
    { after: 'covering', expect: { isr: [1, 2], highWatermark: 3 } },
  ],
  breaks: [],
});
