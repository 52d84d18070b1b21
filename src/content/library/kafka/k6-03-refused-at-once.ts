import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** The leader rejects each retry as quickly as the first attempt. Rules PR-2 row 5, PR-7, HW-1. */
export const scenario = defineScenario({
  id: 'refused-at-once',
  number: 'K6.3',
  chapter: 'Producer guarantees',
  title: 'NOT_ENOUGH_REPLICAS rejects a write before it is appended',
  summary:
    'With two brokers in the ISR, acks=all writes succeed. With only one, every attempt is rejected and nothing is written.',
  level: 'beginner',
  keywords: [
    'producer errors',
    'retries',
    'under-replicated',
    'NotEnoughReplicasException',
    'min.insync.replicas',
    'acks=1',
    'retry.backoff.ms',
    'delivery.timeout.ms',
    'UnderMinIsrPartitionCount',
    'fault tolerance',
    'two brokers down',
    'Messages are rejected since there are fewer in-sync replicas than required',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A failover test that could never pass',
      href: 'https://github.com/ciena/afkak/pull/39',
    },
    { of: 'recording', run: 'named/below-min' },
    { of: 'recording', run: 'named/refused-requests' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster(),
  opensAt: 'two left',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'crash', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'two left',
        name: 'Broker 3 crashes',
        text: 'Broker 3 crashes after “a” is committed, and the ISR shrinks to {1, 2}.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'ack b',
        name: 'Two replicas are enough',
        text: 'The leader acknowledges “b” as soon as brokers 1 and 2 have it. With acks=all, the leader waits only for the in-sync replicas, so broker 3 does not delay the write.',
      },
      question: {
        ask: 'Broker 3 is down, the ISR is {1, 2}, and min.insync.replicas is 2. What will happen to the acks=all request for “b”?',
        corrects: 'M02',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'pending',
            ifOnly: 'acks=all waits for every replica, including one that is down',
          },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'min.insync.replicas is 3' },
        ],
      },
    },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'one left',
        name: 'Broker 2 crashes',
        text: 'Broker 2 also crashes, and the ISR shrinks to {1}. Broker 2 had every committed record, so it becomes an eligible leader replica (ELR).',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'first try',
        name: 'Producer sends “c”',
        text: 'A producer sends “c” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'refused',
        name: '“c” is rejected',
        text: 'The leader immediately rejects “c” with NOT_ENOUGH_REPLICAS. It checks the ISR size before appending, and finds one member where two are required. The request does not wait on the broker.',
      },
      question: {
        ask: 'The ISR is {1}. What will the status of the request for “c” be after 4 ms?',
        corrects: 'M07',
        about: { of: 'request', sentAt: 'first try' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          { answer: 'pending', ifOnly: 'the leader holds the request until a follower comes back' },
          { answer: 'acknowledged', ifOnly: 'min.insync.replicas is 1' },
        ],
      },
    },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    { command: { type: 'advanceClock', ms: 200 } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'tries',
        name: 'The retries fail too',
        text: 'The producer retries twice, but the log still ends at offset 2. The client backs off for retry.backoff.ms (100 ms) or longer between attempts and keeps retrying until delivery.timeout.ms (2 minutes) expires.',
      },
      question: {
        ask: 'The leader’s log ended at offset 2 before “c” was sent. Where will it end after the third attempt?',
        corrects: 'M08',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          { answer: 2 },
          { answer: 5, ifOnly: 'the leader appends each attempt before rejecting it' },
          {
            answer: 3,
            ifOnly: 'the leader appends the first attempt and recognizes the others as duplicates',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['d'] },
      beat: {
        label: 'send d',
        name: 'Producer sends “d”',
        text: 'Another producer sends “d” with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'acks=1',
        name: 'The acks=1 write succeeds',
        text: 'The leader acknowledges “d”, because min.insync.replicas applies only to acks=all. Consumers cannot read the record yet, since the high watermark stays at 2.',
      },
      question: {
        ask: 'The ISR is {1}, which is below min.insync.replicas. What will happen to the acks=1 request for “d”?',
        corrects: 'M04',
        about: { of: 'request', sentAt: 'send d' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'min.insync.replicas applies to every write',
          },
          { answer: 'pending', ifOnly: 'acks=1 waits for the high watermark to advance' },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    { command: { type: 'advanceClock', ms: 6_000 } },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'last try',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 restarts, fetches “d” and rejoins the ISR. The first producer retries “c” once more.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'ack c',
        name: '“c” is written once',
        text: 'The leader acknowledges “c” at offset 3. Even without idempotence there is no duplicate, because the rejected attempts were never appended.',
      },
    },
  ],
  checks: [
    { after: 'two left', expect: { isr: [1, 2], fenced: [3] } },
    { after: 'ack b', expect: { requests: { 'send b': 'acknowledged' }, highWatermark: 2 } },
    { after: 'one left', expect: { isr: [1], elr: [2], highWatermark: 2 } },
    {
      after: 'refused',
      expect: {
        requests: { 'first try': 'NOT_ENOUGH_REPLICAS' },
        offsets: { 'first try': null },
        logEndOffset: { 1: 2 },
      },
    },
    { after: 'tries', expect: { logEndOffset: { 1: 2 }, promises: { refused: 3 } } },
    {
      after: 'acks=1',
      expect: {
        requests: { 'send d': 'acknowledged' },
        logEndOffset: { 1: 3 },
        highWatermark: 2,
      },
    },
    { after: 'last try', expect: { isr: [1, 2], highWatermark: 3 } },
    {
      after: 'ack c',
      expect: {
        requests: { 'last try': 'acknowledged' },
        offsets: { 'last try': 3 },
        values: { 1: ['a', 'b', 'd', 'c'], 2: ['a', 'b', 'd', 'c'] },
      },
    },
  ],
  breaks: [],
});
