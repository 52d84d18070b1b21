import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 8. An isolated leader accepts acks=1 writes, so its log diverges from the new leader’s. */
export const scenario = defineScenario({
  id: 'log-truncation',
  number: '8',
  chapter: 'The course',
  title: 'Log truncation',
  summary:
    'A former leader has records that the new leader never got. It removes them, even if acks=1 acknowledged them.',
  level: 'intermediate',
  keywords: ['data loss', 'acks=1', 'diverging epoch', 'truncate', 'divergence', 'KIP-101'],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-101' }],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Logs must match',
    text: 'Your last two writes were acknowledged, but only an isolated broker has them. A follower’s log must match the leader’s, offset for offset. After a failover, a replica may have records that the new leader never received.',
    subject: { topics: ['isr'] },
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'healthy',
        name: 'All replicas store “a”',
        text: 'The producer sends “a”, and all three replicas store it. So far, the three logs are identical.',
        subject: { topics: ['producer', 'isr'] },
      },
    },
    { command: { type: 'disconnect', node: 1 } },
    { command: { type: 'produce', acks: '1', values: ['b', 'c'] } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'isolated',
        name: 'Only broker 1 has them',
        text: 'Broker 1 is isolated from the cluster, but still acknowledges “b” and “c” with acks=1. The producer can reach it, and the followers cannot. The two records are not committed.',
        subject: { topics: ['network', 'producer'], brokers: [1] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 8_995 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'Broker 2, the next in the replica list, is elected although it has only “a”. This is a normal election: broker 2 has every committed record. But the two acknowledged records are now lost, because the new leader does not have them.',
        subject: { topics: ['leaderEpoch', 'producer'], brokers: [1, 2] },
      },
      question: {
        ask: 'Only broker 1 has the two acknowledged records. When its session expires, which broker is the leader?',
        corrects: 'M36',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 1, ifOnly: 'the controller prefers the replica with the longest log' },
          {
            answer: 'none',
            ifOnly: 'a new leader needs every acknowledged record, not just every committed one',
          },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['d'] } },
    {
      command: { type: 'advanceClock', ms: 1_608 },
      beat: {
        label: 'diverged',
        name: 'The logs diverge',
        text: 'The new leader commits “d” at offset 1, so the logs now diverge. At that offset, broker 1 has “b” from epoch 0. Comparing offsets alone would not reveal the conflict.',
        subject: { topics: ['truncation'], brokers: [1, 2] },
      },
    },
    { command: { type: 'reconnect', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 1_199 },
      beat: {
        label: 'steps down',
        name: 'Broker 1 becomes a follower',
        text: 'The network recovers, and broker 1 becomes a follower of broker 2. It is still fenced, so it cannot join the ISR yet. Its first fetch asks for offset 3, and says that its last record is from epoch 0.',
        subject: { topics: ['fetch', 'leaderEpoch'], brokers: [1, 2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'truncated',
        name: 'Broker 1 truncates',
        text: 'Broker 1 truncates its log, which removes “b” and “c”. The leader responded that epoch 0 ends at offset 1 in its own log. Everything from that offset on had to go.',
        subject: { topics: ['truncation', 'fetchResponse'], brokers: [1, 2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_100 },
      beat: {
        label: 'rejoined',
        name: 'The logs match again',
        text: 'Broker 1 fetches “d” and rejoins the ISR. All three logs are identical again. The leader’s log always wins, and records are never merged.',
        subject: { topics: ['isr'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'lost',
        name: 'Acknowledged, then lost',
        text: 'No consumer will ever see “b” or “c”, although both were acknowledged. That is the risk of acks=1. With acks=all, the producer would have received an error and could have retried.',
        subject: { topics: ['read', 'producer'], brokers: [2] },
      },
    },
  ],
  tryIt: {
    question:
      'Records pile up on the leader until the followers fetch at 4.9 s. How many does a crash lose?',
    explanation:
      'A crash loses what no follower has fetched: one more record with each write, and none after the fetch. Only acks=1 has already acknowledged those records.',
    commands: [
      { type: 'produce', acks: '1', values: ['a'] },
      { type: 'advanceClock', ms: 200 },
      { type: 'pause', node: 2 },
      { type: 'pause', node: 3 },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'produce', acks: '1', values: ['b'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'produce', acks: '1', values: ['c'] },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'produce', acks: '1', values: ['d'] },
      { type: 'advanceClock', ms: 1_700 },
      { type: 'resume', node: 2 },
      { type: 'resume', node: 3 },
      { type: 'advanceClock', ms: 3_100 },
      { type: 'crash', node: 1 },
      { type: 'advanceClock', ms: 10_000 },
      { type: 'start', node: 1 },
      { type: 'advanceClock', ms: 5_000 },
    ],
    slider: {
      label: 'The leader crashes at',
      varies: { of: 'start', commands: [14] },
      unit: 'ms',
      from: 1_500,
      to: 8_000,
      step: 500,
      start: 2_500,
    },
    switch: {
      label: 'acks',
      varies: { of: 'setting', name: 'acks' },
      options: [{ value: '1' }, { value: 'all' }],
    },
    outcome: 'lost',
    regions: [
      {
        name: 'Acknowledged, then lost',
        headline:
          'Broker 1 returns and truncates {outcome} of the records that it had acknowledged.',
        tone: 'bad',
        when: [{ measure: 'lost', min: 1 }],
      },
      {
        name: 'Never acknowledged',
        headline: 'Broker 1 returns and truncates only records that it had never acknowledged.',
        tone: 'warn',
        when: [{ measure: 'truncated', min: 1 }],
      },
      {
        name: 'Copied in time',
        headline: 'The followers had fetched everything before the crash, so nothing is truncated.',
        tone: 'ok',
      },
    ],
    shows: { at: 'measure', measure: 'truncated' },
    subject: { topics: ['truncation', 'producer'] },
  },
  conclusion: {
    takeaway:
      'Your writes were acknowledged with acks=1, but never committed. The old leader truncated them, because leader epochs showed that its log had diverged. Use acks=all.',
    challenge: {
      task: 'Make broker 2, the current leader, truncate a record.',
      hint: 'Isolate broker 2 and produce a record. Run the clock, and then restore its connections.',
      success:
        'Broker 2 had a record that the new leader lacks. As a follower, it removed that record, because the leader’s log always wins.',
      waitMs: 120_000,
      goal: [{ of: 'event', event: { type: 'LogTruncated', broker: 2, cause: 'divergence' } }],
    },
    related: ['leader-crash', 'three-histories', 'cut-to-high-watermark'],
  },
  checks: [
    {
      after: 'isolated',
      expect: {
        logEndOffset: { '1': 3, '2': 1, '3': 1 },
        highWatermark: 1,
        promises: { acknowledged: 2 },
      },
    },
    { after: 'elected', expect: { leader: 2, leaderEpoch: 1 } },
    { after: 'diverged', expect: { values: { '1': ['a', 'b', 'c'], '2': ['a', 'd'] } } },
    { after: 'steps down', expect: { beliefs: { '1': { leader: 2 } }, logEndOffset: { '1': 3 } } },
    { after: 'truncated', expect: { values: { '1': ['a'] } } },
    { after: 'rejoined', expect: { values: { '1': ['a', 'd'] }, isr: [1, 2, 3] } },
    { after: 'lost', expect: { readValues: ['a', 'd'] } },
  ],
  breaks: [],
});
