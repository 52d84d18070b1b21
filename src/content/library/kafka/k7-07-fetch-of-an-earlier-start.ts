import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bug fixed by KIP-903. A fetch that broker 2 sent before it crashed arrives after it has
 * restarted.
 */
export const scenario = defineScenario({
  id: 'fetch-of-an-earlier-start',
  number: 'K7.7',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'A stale broker epoch lets an empty replica join the ISR',
  summary:
    'Before Kafka 3.5, a delayed fetch sent before a crash could add a restarted broker to the ISR, even though its log was now empty.',
  level: 'advanced',
  keywords: [
    'data loss',
    'ABA problem',
    'delayed fetch',
    'broker restart',
    'AlterPartition',
    'INELIGIBLE_REPLICA',
    'IneligibleReplicaException',
    'KIP-903',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A broker restarts while an AlterPartition request is in flight',
      href: 'https://github.com/apache/kafka/pull/13408',
    },
    { of: 'proposal', id: 'KIP-903' },
  ],
  covers: ['stale broker epoch'],
  internals: ['brokerEpochs'],
  config: olderKafka('brokerEpochCheck'),
  opensAt: 'crash',
  start: {
    label: 'start',
    name: 'ISR expansion before 3.5',
    text: 'Before Kafka 3.5, ISR changes did not check the followers’ broker epochs. A broker gets a new broker epoch every time it restarts. This scenario simulates Kafka 4.4 without the fix.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'held' } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'held',
        name: 'Broker 2’s fetch is delayed',
        text: 'Both followers replicate “a”, but broker 2’s next fetch is delayed in the network. That fetch starts at offset 1, which tells the leader that broker 2 has the record.',
        subject: { topics: ['fetch', 'network'], brokers: [1, 2] },
      },
    },
    {
      command: { type: 'crash', node: 2, keep: 0 },
      beat: {
        label: 'crash',
        name: 'Broker 2 loses its log',
        text: 'Broker 2 crashes and loses its entire log, which had not been flushed to disk. Its delayed fetch is still in flight.',
        subject: { topics: ['disk', 'truncation'], brokers: [2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'The controller fences broker 2, and “a” is committed on brokers 1 and 3. The ISR is now {1, 3}, and the producer gets its acknowledgement.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'started',
        name: 'Broker 2 restarts empty',
        text: 'Broker 2 restarts with an empty log and a new broker epoch. The controller unfences it, but its requests to the leader are still delayed.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'held' } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'admitted',
        name: 'Empty broker 2 joins the ISR',
        text: 'The old fetch finally arrives, and the empty broker 2 is added to the ISR. The leader takes fetch offset 1 as proof that broker 2 has “a”. The newer fetch, from offset 0, arrives too late to stop the change.',
        subject: { topics: ['fetch', 'isr'] },
      },
      question: {
        ask: 'Broker 2 sent a fetch from offset 1 before it lost its log. What will the ISR be after that fetch reaches the leader?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 3],
            ifOnly: 'the broker epoch in the fetch is checked against broker 2’s current one',
          },
        ],
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash 1',
        name: 'The leader crashes',
        text: 'Broker 1 crashes before broker 2 receives any records.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_270 },
      beat: {
        label: 'elected',
        name: '“a” is lost',
        text: 'Broker 2 is elected with an empty log, and “a” is lost. The controller picks broker 2 because it is in the ISR and next in assignment order.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'cut',
        name: 'Broker 3 truncates “a”',
        text: 'Broker 3 truncates “a”, the last copy on a running broker. Since Kafka 3.5 (KIP-903), fetch and AlterPartition requests carry the follower’s broker epoch. The controller rejects a stale one with INELIGIBLE_REPLICA.',
      },
    },
  ],
  checks: [
    { after: 'held', expect: { logEndOffset: { 1: 1, 2: 1, 3: 1 }, inFlight: ['Fetch'] } },
    { after: 'crash', expect: { logEndOffset: { 2: 0 } } },
    { after: 'committed', expect: { isr: [1, 3], promises: { acknowledged: 1 } } },
    { after: 'started', expect: { isr: [1, 3], fenced: [], logEndOffset: { 2: 0 } } },
    { after: 'admitted', expect: { isr: [1, 2, 3], logEndOffset: { 1: 1, 2: 0, 3: 1 } } },
    { after: 'elected', expect: { leader: 2, isr: [2, 3], logEndOffset: { 2: 0, 3: 1 } } },
    { after: 'cut', expect: { logEndOffset: { 2: 0, 3: 0 } } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'admitted' },
    { invariant: 'noCommittedLoss', at: 'elected' },
    { invariant: 'ackedAllDurable', at: 'elected' },
  ],
});
