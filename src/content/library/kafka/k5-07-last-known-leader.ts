import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The ELR empties, and the controller falls back to the last known leader. Rules ELR-1, ELR-4,
 * ELR-5, RG-3 to RG-5, UF-1, EL-8.
 */
export const scenario = defineScenario({
  id: 'last-known-leader',
  number: 'K5.7',
  chapter: 'Losing every in-sync replica',
  title: 'Electing the last known leader when the ELR is empty',
  summary:
    'Every eligible replica restarts after a crash, so the ELR empties. The last known leader is elected even with unclean election disabled.',
  level: 'advanced',
  keywords: [
    'offline partition',
    'unclean shutdown',
    'empty ISR',
    'leader recovery',
    'unclean.leader.election.enable',
    'KIP-966',
    'KAFKA-19522',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/last-known-leader' },
    {
      of: 'case',
      title: 'A fenced broker was elected as last known leader',
      href: 'https://github.com/apache/kafka/pull/20200',
    },
    { of: 'proposal', id: 'KIP-966' },
    { of: 'proposal', id: 'KAFKA-19522' },
  ],
  internals: ['eligibleLeaderReplicas', 'savedState'],
  config: kafkaCluster(),
  opensAt: 'nobody',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Unclean leader election is disabled.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers.',
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'Both followers go down',
        text: 'Broker 3 shuts down cleanly, and then broker 2 crashes. The ISR shrinks to {1}, and broker 2 becomes an eligible leader replica (ELR).',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    { command: { type: 'advanceClock', ms: 5 } },
    { command: { type: 'crash', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1 accepts “b” with acks=1 and then crashes. The ISR is empty and the ELR is {1, 2}. The controller records broker 1 as the last known leader.',
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: '2 is back',
        name: 'Broker 2 leaves the ELR',
        text: 'Broker 2 restarts without a clean-shutdown marker and is removed from the ELR. A crash can lose unflushed records. Broker 2 still has “a”, but the controller does not inspect logs.',
        subject: { topics: ['controller', 'disk'], brokers: [2] },
      },
      question: {
        ask: 'The ELR is {1, 2}. Broker 2 restarts after its crash with its log intact. Which brokers will be in the ELR then?',
        about: { of: 'elr' },
        choices: [
          { answer: [1] },
          {
            answer: [1, 2],
            ifOnly:
              'broker 2 has shut down cleanly and is still waiting to be unfenced and elected',
          },
        ],
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: '3 is back',
        name: 'Broker 3 is not eligible',
        text: 'Broker 3 restarts, but the partition stays offline. Broker 3 shut down cleanly and has “a”, but it was never in the ELR. Two of the three brokers are running, and neither can be elected.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'The ELR is {1}. Broker 3 now restarts, and like broker 2 it has every committed record. Who will be the leader?',
        corrects: 'M37',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 2, ifOnly: 'a majority of the replicas is enough to elect a leader' },
          { answer: 3, ifOnly: 'a clean shutdown is enough to make a broker eligible' },
        ],
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_010 },
      beat: {
        label: '1 registers',
        name: 'The ELR becomes empty',
        text: 'Broker 1 also restarts after a crash, which leaves the ELR empty. As the last known leader, broker 1 is the only candidate, but it is still fenced. Kafka 4.0 would have elected it without waiting.',
        subject: { topics: ['controller', 'isr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 325 },
      beat: {
        label: 'elected',
        name: 'Last known leader is elected',
        text: 'The controller unfences broker 1 and elects it as the last known leader. This fallback applies when the ISR and ELR are both empty, even with unclean election disabled. The election counts as unclean, so the partition is marked as recovering.',
      },
      question: {
        ask: 'The ISR and ELR are both empty, and unclean leader election is disabled. Who will be the leader once broker 1, the previous leader, is unfenced?',
        about: { of: 'leader' },
        choices: [
          { answer: 1 },
          {
            answer: 'none',
            ifOnly:
              'only ISR and ELR members can be elected while unclean leader election is disabled',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'all back',
        name: 'The followers rejoin',
        text: 'Brokers 2 and 3 replicate “b” and rejoin the ISR. The first ISR expansion marks the partition as recovered. Nothing is lost, because broker 1’s log survived the crash.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads both records',
        text: 'A consumer reads “a” and “b”.',
      },
    },
  ],
  checks: [
    { after: 'alone', expect: { isr: [1], elr: [2] } },
    { after: 'nobody', expect: { leader: null, isr: [], elr: [1, 2], lastKnownLeader: 1 } },
    { after: '2 is back', expect: { leader: null, elr: [1], fenced: [1, 3] } },
    { after: '3 is back', expect: { leader: null, elr: [1], fenced: [1] } },
    {
      after: '1 registers',
      expect: {
        leader: null,
        isr: [],
        elr: [],
        lastKnownLeader: 1,
        fenced: [1],
        partitionEpoch: 5,
      },
    },
    {
      after: 'elected',
      expect: { leader: 1, isr: [1], recovering: true, lastKnownLeader: null, leaderEpoch: 2 },
    },
    {
      after: 'all back',
      expect: { isr: [1, 2, 3], recovering: false, highWatermark: 2, promises: { lost: 0 } },
    },
    { after: 'read', expect: { readValues: ['a', 'b'] } },
  ],
  breaks: [{ invariant: 'uncleanExclusion', at: 'elected' }],
});
