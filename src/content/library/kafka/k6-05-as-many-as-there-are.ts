import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * With min.insync.replicas equal to the replication factor, restarting any broker blocks acks=all
 * writes. Rules PR-2 row 5, PR-6, HW-1, CS-2, EX-2.
 */
export const scenario = defineScenario({
  id: 'as-many-as-there-are',
  number: 'K6.5',
  chapter: 'Producer guarantees',
  title: 'With min.insync.replicas=3, one restart blocks acks=all',
  summary:
    'When min.insync.replicas equals the replication factor, restarting one broker blocks all acks=all writes until it rejoins the ISR.',
  level: 'beginner',
  keywords: [
    'rolling restart',
    'write outage',
    'consumer stuck',
    'replication factor',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'delivery.timeout.ms',
    'UnderMinIsrPartitionCount',
    'fault tolerance',
    'availability',
    'min.insync.replicas equal to replication factor',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'min.insync.replicas as large as the replication factor',
      href: 'https://github.com/thomhurst/Dekaf/issues/2252',
    },
    { of: 'recording', run: 'named/below-min' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster({ minIsr: 3 }),
  opensAt: 'stopped',
  start: {
    label: 'start',
    name: 'All three replicas required',
    text: 'This partition has three replicas, and min.insync.replicas is also 3. That looks like the safest setting, because every record acknowledged with acks=all has three copies.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'healthy',
        name: '“a” is committed',
        text: 'Record “a” is replicated to all three brokers and acknowledged.',
      },
    },
    { command: { type: 'advanceClock', ms: 991 } },
    { command: { type: 'shutdown', broker: 3 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'stopped',
        name: 'Broker 3 shuts down',
        text: 'Broker 3 shuts down cleanly for an upgrade, and the ISR shrinks to {1, 2}. That is below min.insync.replicas, so broker 3 becomes an eligible leader replica (ELR).',
        subject: { topics: ['isr', 'minIsr'] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all. Two of the three brokers are healthy.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'refused',
        name: '“b” is rejected',
        text: 'The leader rejects “b” with NOT_ENOUGH_REPLICAS. The ISR has two members, but three are required. The producer keeps retrying until delivery.timeout.ms (2 minutes) expires.',
      },
      question: {
        ask: 'One of the three brokers is down for an upgrade, and min.insync.replicas is 3. What will happen to the request for “b”?',
        corrects: 'M10',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          { answer: 'acknowledged', ifOnly: 'min.insync.replicas is 2' },
          { answer: 'pending', ifOnly: 'the leader holds the request until broker 3 comes back' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'Another producer sends “c” with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'acks=1',
        name: 'The acks=1 write succeeds',
        text: 'The leader acknowledges “c”, and broker 2 replicates it. The high watermark stays at 1, because it cannot advance while the ISR is below min.insync.replicas.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'hidden',
        name: '“c” is not visible yet',
        text: 'A consumer reads only “a”. Record “c” is acknowledged and has two copies, but it is not committed yet.',
      },
      question: {
        ask: 'Record “c” is acknowledged, and both members of the ISR have it. What will a consumer read?',
        corrects: 'M05',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a'] },
          {
            answer: ['a', 'c'],
            ifOnly: 'every acknowledged record is immediately visible to consumers',
          },
        ],
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 rejoins the ISR, and “c” is committed. The high watermark advances to 2. No acks=all write could succeed during the restart.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'again',
        name: 'Producer retries “b”',
        text: 'The first producer retries “b”.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'taken',
        name: 'The retry succeeds',
        text: 'The retry succeeds now that all three brokers are in the ISR. With min.insync.replicas=2, the restart would not have blocked any writes. Every acks=all record would still have at least two copies, enough to survive one crash.',
      },
    },
  ],
  checks: [
    { after: 'healthy', expect: { highWatermark: 1, promises: { acknowledged: 1 } } },
    { after: 'stopped', expect: { isr: [1, 2], elr: [3], fenced: [3] } },
    {
      after: 'refused',
      expect: { requests: { 'send b': 'NOT_ENOUGH_REPLICAS' }, logEndOffset: { 1: 1 } },
    },
    {
      after: 'acks=1',
      expect: {
        requests: { 'send c': 'acknowledged' },
        logEndOffset: { 1: 2, 2: 2, 3: 1 },
        highWatermark: 1,
      },
    },
    { after: 'hidden', expect: { readValues: ['a'] } },
    { after: 'back', expect: { isr: [1, 2, 3], elr: [], highWatermark: 2 } },
    {
      after: 'taken',
      expect: { requests: { again: 'acknowledged' }, offsets: { again: 2 }, highWatermark: 3 },
    },
  ],
  breaks: [],
});
