import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The session timeout is long, so the leader shrinks the ISR before the controller fences anyone.
 * Rules PR-2, PR-7 to PR-9, HW-1, SH-2.
 */
export const scenario = defineScenario({
  id: 'timed-out-and-read',
  number: 'K6.1',
  chapter: 'Producer guarantees',
  title: 'A write times out, but consumers still read the record',
  summary:
    'The ISR falls below min.insync.replicas during an acks=all write. The request times out, but the record is committed later.',
  level: 'intermediate',
  keywords: [
    'producer timeout',
    'duplicates',
    'GC pause',
    'under-replicated',
    'REQUEST_TIMED_OUT',
    'TimeoutException',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'request.timeout.ms',
    'KAFKA-15583',
    'unknown outcome',
    'failed write is stored',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'An error after the append causes duplicates',
      href: 'https://kafka-options-explorer.conduktor.io/exception/NotEnoughReplicasAfterAppendException/',
    },
    { of: 'recording', run: 'named/inflight-below-min-timeout' },
    { of: 'proposal', id: 'KAFKA-15583' },
  ],
  config: kafkaCluster({
    lagMs: 3_000,
    kafka: { brokerSessionTimeoutMs: 30_000, brokerHeartbeatIntervalMs: 1_000 },
  }),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Here replica.lag.time.max.ms is 3 s and the session timeout is 30 s, so the leader notices a stalled follower before the controller does.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'pause', node: 2 } },
    {
      command: { type: 'pause', node: 3 },
      beat: {
        label: 'frozen',
        name: 'Both followers freeze',
        text: 'Both followers freeze after “a” is committed, as in a long GC pause. The leader has not noticed yet, so the ISR is still {1, 2, 3}.',
      },
    },
    { command: { type: 'advanceClock', ms: 700 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'], timeoutMs: 12_000 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all. Its request.timeout.ms is 12 s.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'waits',
        name: '“b” is appended',
        text: 'The leader appends “b” at offset 1, because the ISR still satisfies min.insync.replicas. The producer waits for the high watermark to reach 2.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_601 },
      beat: {
        label: 'shrunk',
        name: 'The ISR shrinks to {1}',
        text: 'Both followers are removed from the ISR after lagging for more than 3 s. The only remaining member has “b”, but the high watermark stays at 1 because the ISR is below min.insync.replicas.',
        subject: { topics: ['isr', 'minIsr', 'highWatermark'] },
      },
      question: {
        ask: 'The leader has two records, and min.insync.replicas is 2. What will the high watermark be after the ISR shrinks to {1}?',
        corrects: 'M32',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly:
              'the high watermark can advance below min.insync.replicas, as it did before Kafka 3.7',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'silence',
        name: 'The producer keeps waiting',
        text: 'One second later, the producer still has no response for “b”. Shrinking the ISR does not fail the request. It stays pending until the high watermark advances or the 12 s timeout expires.',
        subject: { topics: ['producer', 'highWatermark'] },
      },
      question: {
        ask: 'The ISR had three members when “b” was appended, and now it has one. What will the status of the request be one second from now?',
        corrects: 'M09',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
            ifOnly:
              'the high watermark passes “b” with only one ISR member, as it did before Kafka 3.7',
          },
          { answer: 'acknowledged', ifOnly: 'acks=all needs only the current ISR, however small' },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'refused',
        name: 'A new write is rejected',
        text: 'The leader immediately rejects a new acks=all write, “c”, with NOT_ENOUGH_REPLICAS. This error is unambiguous, because the record is never appended to the log.',
      },
    },
    { command: { type: 'advanceClock', ms: 8_376 } },
    {
      command: { type: 'advanceClock', ms: 15 },
      beat: {
        label: 'timed out',
        name: 'The request times out',
        text: 'After 12 s, the request for “b” fails with REQUEST_TIMED_OUT. The record stays in the leader’s log at offset 1.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'hidden',
        name: '“b” is not visible yet',
        text: 'A consumer reads only “a”. Record “b” is not committed, so for now it looks as if the write really failed.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'back',
        name: '“b” is committed',
        text: 'The followers resume and rejoin the ISR, and “b” is committed. They replicate it like any other record, and the high watermark advances to 2. Nothing in the log shows that the producer got an error.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “b”',
        text: 'The consumer reads “b”, even though the write timed out. After a timeout, a producer cannot know whether its record was stored. Retrying without idempotence would write “b” a second time.',
      },
      question: {
        ask: 'The request for “b” failed with REQUEST_TIMED_OUT, and the followers have now caught up. What will a consumer read?',
        corrects: 'M08',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'b'] },
          {
            answer: ['a'],
            ifOnly: 'the leader removes a record from its log when the request fails',
          },
        ],
      },
    },
  ],
  checks: [
    {
      after: 'waits',
      expect: { highWatermark: 1, logEndOffset: { 1: 2, 2: 1, 3: 1 }, isr: [1, 2, 3] },
    },
    {
      after: 'shrunk',
      expect: {
        isr: [1],
        elr: [2, 3],
        fenced: [],
        highWatermark: 1,
        beliefs: { 1: { isr: [1] } },
      },
    },
    { after: 'silence', expect: { requests: { 'send b': 'pending' } } },
    { after: 'refused', expect: { logEndOffset: { 1: 2 }, promises: { refused: 1 } } },
    {
      after: 'timed out',
      expect: { requests: { 'send b': 'REQUEST_TIMED_OUT' }, offsets: { 'send b': 1 } },
    },
    { after: 'hidden', expect: { readValues: ['a'], values: { 1: ['a', 'b'] } } },
    {
      after: 'back',
      expect: {
        isr: [1, 2, 3],
        highWatermark: 2,
        values: { 2: ['a', 'b'], 3: ['a', 'b'] },
        requests: { 'send b': 'REQUEST_TIMED_OUT' },
      },
    },
    { after: 'read', expect: { readValues: ['a', 'b'] } },
  ],
  breaks: [],
});
