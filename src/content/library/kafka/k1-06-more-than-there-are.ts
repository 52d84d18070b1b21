import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules HW-1 (effective min ISR), PR-2 row 5. Follows the recording named/min-isr-above-rf. */
export const scenario = defineScenario({
  id: 'more-than-there-are',
  number: 'K1.6',
  chapter: 'Committing records',
  title: 'min.insync.replicas above the replication factor',
  summary:
    'Kafka caps the effective minimum at the replication factor. Writes with acks=all succeed, but only while every replica is in sync.',
  level: 'intermediate',
  keywords: [
    'effective min ISR',
    'misconfiguration',
    'under min ISR',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'replication factor 2',
    'KIP-579',
    'single broker',
    'min.insync.replicas greater than replication factor',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/min-isr-above-rf' },
    {
      of: 'case',
      title: 'A failover test that could never pass',
      href: 'https://github.com/ciena/afkak/pull/39',
    },
    { of: 'proposal', id: 'KIP-579' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster({ minIsr: 3, kafka: { replicas: [1, 2] } }),
  opensAt: 'send a',
  start: {
    label: 'start',
    name: 'Two replicas, minimum of 3',
    text: 'The partition has only two replicas, but min.insync.replicas is 3. The replicas are on brokers 1 and 2. Kafka accepted this setting without an error.',
    subject: { topics: ['isr', 'minIsr'] },
  },
  steps: [
    { command: { type: 'advanceClock', ms: 100 } },
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: {
        label: 'send a',
        name: 'Producer sends “a”',
        text: 'A producer sends “a” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'accepted',
        name: '“a” is acknowledged',
        text: 'The leader acknowledges “a” once brokers 1 and 2 have it. Since Kafka 3.7, the effective minimum is capped at the replication factor, which is 2 here.',
        subject: { topics: ['produce', 'minIsr'] },
      },
      question: {
        ask: 'Both replicas are in the ISR, and min.insync.replicas is 3. What will happen to “a”, which was sent with acks=all?',
        corrects: 'M11',
        about: { of: 'request', sentAt: 'send a' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'the setting is applied without a cap, as it was before Kafka 3.7',
          },
        ],
      },
    },
    {
      command: { type: 'shutdown', broker: 2 },
      beat: {
        label: 'stop 2',
        name: 'Broker 2 shuts down',
        text: 'An operator shuts down broker 2 to test whether the partition tolerates a failure.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'one left',
        name: 'ISR shrinks to the leader',
        text: 'The ISR shrinks to {1}. Broker 2 becomes an eligible leader replica, so it could later lead without losing committed records. Broker 3 has no replica of this partition and cannot replace it.',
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
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'refused',
        name: '“b” is rejected',
        text: 'The leader rejects “b” with NOT_ENOUGH_REPLICAS. Writes with acks=all tolerate one failure for each replica above the effective minimum, and this partition has none to spare.',
      },
      question: {
        ask: 'One of the two replicas is down. What will happen to “b”, which was sent with acks=all?',
        corrects: 'M38',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          {
            answer: 'acknowledged',
            ifOnly: 'a partition with n replicas always accepts writes after n − 1 failures',
          },
          { answer: 'pending', ifOnly: 'broker 2 has crashed and is still in the ISR' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'A producer sends “c” with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'tail',
        name: '“c” is not readable yet',
        text: 'The leader acknowledges “c”, but consumers cannot read it. The record has only one copy, and the high watermark stays at 1.',
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'back',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 restarts, copies “c” and rejoins the ISR. It could register only after its previous session had expired. The high watermark advances to 2.',
        subject: { topics: ['isr', 'highWatermark', 'heartbeats'] },
      },
    },
  ],
  checks: [
    { after: 'accepted', expect: { requests: { 'send a': 'acknowledged' }, isr: [1, 2] } },
    { after: 'one left', expect: { isr: [1], elr: [2], leader: 1, fenced: [2] } },
    {
      after: 'refused',
      expect: { requests: { 'send b': 'NOT_ENOUGH_REPLICAS' }, logEndOffset: { 1: 1 } },
    },
    {
      after: 'tail',
      expect: {
        requests: { 'send c': 'acknowledged' },
        highWatermark: 1,
        logEndOffset: { 1: 2, 2: 1 },
      },
    },
    { after: 'back', expect: { isr: [1, 2], highWatermark: 2, logEndOffset: { 2: 2 } } },
  ],
  breaks: [],
});
