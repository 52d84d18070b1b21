import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules OP-5, HW-1, PR-2 row 5, PR-8: min.insync.replicas is raised above the size of the ISR. */
export const scenario = defineScenario({
  id: 'min-isr-raised',
  number: 'K1.4',
  chapter: 'Committing records',
  title: 'Raising min.insync.replicas while a broker is down',
  summary:
    'Raising the minimum above the size of the ISR blocks new acks=all writes and stalls those that are already waiting.',
  level: 'intermediate',
  keywords: [
    'under min ISR',
    'UnderMinIsrPartitionCount',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'REQUEST_TIMED_OUT',
    'TimeoutException',
    'request.timeout.ms',
    'maintenance',
    'KAFKA-15583',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title:
        'With min.insync.replicas equal to the replication factor, one broker outage blocks acks=all',
      href: 'https://github.com/thomhurst/Dekaf/issues/2252',
    },
    { of: 'proposal', id: 'KAFKA-15583' },
  ],
  covers: ['raised minimum ISR'],
  internals: ['metadataLog'],
  config: kafkaCluster(),
  opensAt: 'raised',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Broker 3 is about to be shut down for maintenance.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'shutdown', broker: 3 } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'two left',
        name: 'Broker 3 shuts down',
        text: 'Broker 3 shuts down cleanly, and the controller immediately removes it from the ISR. The remaining two members still satisfy min.insync.replicas.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'held' } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'], timeoutMs: 10_000 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all and a request.timeout.ms of 10 s. Messages from broker 1 to broker 2 are briefly held up, so the request will have to wait.',
      },
    },
    { command: { type: 'advanceClock', ms: 10 } },
    {
      command: { type: 'alterConfig', name: 'min.insync.replicas', value: 3 },
      beat: {
        label: 'raised',
        name: 'Minimum is raised to 3',
        text: 'An operator raises min.insync.replicas to 3, hoping for better durability. The minimum now equals the replication factor. The change goes to the controller and reaches the brokers through the metadata log.',
        subject: { topics: ['operator', 'minIsr'] },
      },
    },
    { command: { type: 'advanceClock', ms: 50 } },
    {
      command: { type: 'setLink', from: 1, to: 2, state: 'open' },
      beat: {
        label: 'open',
        name: 'Link to broker 2 recovers',
        text: 'The leader has applied the new minimum, and its messages can reach broker 2 again. The configuration change did not alter the partition’s state, so its epochs are unchanged.',
        subject: { topics: ['network', 'minIsr'], brokers: [1, 2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'frozen',
        name: 'High watermark stays at 1',
        text: 'Every ISR member has “b”, but the high watermark stays at 1. The ISR has two members and the minimum is now 3, so the request keeps waiting.',
        subject: { topics: ['highWatermark', 'isr', 'minIsr'] },
      },
      question: {
        ask: 'Broker 2 is about to fetch “b”, so the whole ISR {1, 2} will have it. min.insync.replicas is now 3. What will the high watermark be?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          { answer: 2, ifOnly: 'the leader uses the minimum that applied when “b” arrived' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'A producer sends “c” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'refused',
        name: '“c” is rejected',
        text: 'The leader rejects “c” with NOT_ENOUGH_REPLICAS. When the minimum equals the replication factor, any broker restart blocks acks=all writes. A minimum of 2 tolerates one missing broker and still guarantees two copies.',
      },
      question: {
        ask: 'min.insync.replicas is 3, and one of the three brokers is down for maintenance. What will happen to “c”, which was sent with acks=all?',
        corrects: 'M10',
        about: { of: 'request', sentAt: 'send c' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          { answer: 'acknowledged', ifOnly: 'min.insync.replicas is still 2' },
          { answer: 'pending', ifOnly: 'the leader holds the request until the ISR grows' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'timed out',
        name: 'Request for “b” times out',
        text: 'After 10 s, the request for “b” fails with REQUEST_TIMED_OUT. The error only means that the leader stopped waiting. The record is still stored on brokers 1 and 2.',
      },
    },
    { command: { type: 'start', node: 3 } },
    { command: { type: 'advanceClock', ms: 3_700 } },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'back',
        name: 'Consumer reads “b” anyway',
        text: 'Broker 3 rejoins the ISR, and a consumer reads both “a” and “b”. The high watermark has advanced to 2. If the producer had resent “b” without idempotence, the log would contain a duplicate.',
        subject: { topics: ['read', 'isr'] },
      },
      question: {
        ask: 'The request for “b” failed with REQUEST_TIMED_OUT, and broker 3 is now back in the ISR. What will a consumer read from offset 0?',
        corrects: 'M08',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a', 'b'] },
          { answer: ['a'], ifOnly: 'an error always means that the record was not written' },
        ],
      },
    },
  ],
  checks: [
    { after: 'two left', expect: { isr: [1, 2], fenced: [3], partitionEpoch: 1, elr: [] } },
    { after: 'open', expect: { partitionEpoch: 1, requests: { 'send b': 'pending' } } },
    {
      after: 'frozen',
      expect: {
        logEndOffset: { 1: 2, 2: 2, 3: 1 },
        highWatermark: 1,
        isr: [1, 2],
        requests: { 'send b': 'pending' },
      },
    },
    {
      after: 'refused',
      expect: { requests: { 'send c': 'NOT_ENOUGH_REPLICAS' }, logEndOffset: { 1: 2 } },
    },
    {
      after: 'timed out',
      expect: { requests: { 'send b': 'REQUEST_TIMED_OUT' }, logEndOffset: { 1: 2, 2: 2 } },
    },
    { after: 'back', expect: { isr: [1, 2, 3], highWatermark: 2, readValues: ['a', 'b'] } },
  ],
  breaks: [],
});
