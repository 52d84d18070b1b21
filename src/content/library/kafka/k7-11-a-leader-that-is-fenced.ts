import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bug fixed by KAFKA-19522. The run generations/4.0.2/last-known-leader-dead was recorded on an
 * affected version.
 */
export const scenario = defineScenario({
  id: 'a-leader-that-is-fenced',
  number: 'K7.11',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'The last known leader is elected while it is still fenced',
  summary:
    'In Kafka 4.0, once the ISR and ELR were empty, the controller elected the last known leader without checking whether it was fenced.',
  level: 'advanced',
  keywords: ['fenced broker', 'leader not available', 'unclean shutdown', 'ELR', 'KAFKA-19522'],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A fenced broker was elected as last known leader',
      href: 'https://github.com/apache/kafka/pull/20200',
    },
    { of: 'recording', run: 'generations/4.0.2/last-known-leader-dead' },
    { of: 'proposal', id: 'KAFKA-19522' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('lastKnownLeaderAlive', { brokers: [1, 2], minIsr: 1 }),
  opensAt: 'nobody',
  start: {
    label: 'start',
    name: 'Elections in Kafka 4.0',
    text: 'In Kafka 4.0, the last known leader could be elected while it was fenced. This scenario simulates Kafka 4.4 without the fix. There are two brokers, and min.insync.replicas is 1.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on both replicas.',
      },
    },
    { command: { type: 'crash', node: 2 } },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: { type: 'crash', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        name: 'Both brokers crash',
        text: 'Both brokers crash and are fenced, so the partition goes offline. Broker 1 becomes an eligible leader replica (ELR) and is recorded as the last known leader.',
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_010 },
      beat: {
        label: 'elected',
        name: 'Fenced broker 1 is elected',
        text: 'Broker 1 registers after its crash and is elected while it is still fenced. The crash removes it from the ELR. With the ISR and ELR both empty, the controller immediately falls back to the last known leader.',
      },
      question: {
        ask: 'Broker 1, the last known leader, registers after its crash but is still fenced. That leaves the ISR and ELR empty. Who will be the leader?',
        about: { of: 'leader' },
        choices: [
          { answer: 1 },
          {
            answer: 'none',
            ifOnly:
              'the controller never elects a fenced broker, which has been true since Kafka 4.1',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'leads',
        name: 'Clients cannot find a leader',
        text: 'Broker 1 takes over as the leader, but clients cannot discover it. Kafka does not advertise fenced brokers to clients, so the partition appears to have no usable leader.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'b',
        name: 'Fenced leader accepts “b”',
        text: 'The fenced leader accepts “b” from a producer that still knows its address. Since Kafka 4.1 (KAFKA-19522), the controller waits until the last known leader is unfenced before electing it.',
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermark: 1, promises: { acknowledged: 1 } } },
    { after: 'nobody', expect: { leader: null, isr: [], elr: [1], fenced: [1, 2] } },
    { after: 'elected', expect: { leader: 1, leaderEpoch: 2, isr: [1], elr: [], fenced: [1, 2] } },
    { after: 'leads', expect: { beliefs: { 1: { leader: 1, isr: [1] } }, fenced: [1, 2] } },
    { after: 'b', expect: { highWatermark: 2, promises: { acknowledged: 2 } } },
  ],
  breaks: [{ invariant: 'registrationShape', at: 'elected' }],
});
