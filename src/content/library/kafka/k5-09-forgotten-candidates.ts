import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Changing min.insync.replicas clears the ELR of an offline partition. Rules ELR-6, OP-1, OP-2,
 * OP-5, UF-1.
 */
export const scenario = defineScenario({
  id: 'forgotten-candidates',
  number: 'K5.9',
  chapter: 'Losing every in-sync replica',
  title: 'Changing min.insync.replicas clears the ELR',
  summary:
    'An operator lowers min.insync.replicas on an offline partition. That clears the ELR, so only an unclean election can restore a leader.',
  level: 'advanced',
  keywords: [
    'offline partition',
    'no leader',
    'unclean leader election',
    'kafka-leader-election.sh',
    'PREFERRED_LEADER_NOT_AVAILABLE',
    'PreferredLeaderNotAvailableException',
    'KIP-966',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/min-isr-change-leaderless' },
    {
      of: 'case',
      title: 'ELR and changes of min.insync.replicas',
      href: 'https://github.com/strimzi/strimzi-kafka-operator/issues/11685',
    },
    { of: 'proposal', id: 'KIP-966' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster(),
  opensAt: '3 is back',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2.',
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
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'crash', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Brokers 3 and 2 shut down cleanly, and then broker 1 crashes. Brokers 1 and 2 are eligible leader replicas (ELR). Broker 2 would be elected as soon as it came back.',
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: '3 is back',
        name: 'Broker 3 is not eligible',
        text: 'Broker 3 restarts first, but it is not in the ELR and cannot be elected. To an operator, it may look as if the partition is offline because too few replicas are running.',
        subject: { topics: ['controller', 'isr'] },
      },
    },
    {
      command: { type: 'alterConfig', name: 'min.insync.replicas', value: 1 },
      beat: {
        label: 'lower',
        name: 'Operator lowers the minimum',
        text: 'An operator lowers min.insync.replicas to 1, hoping that one replica will be enough.',
        subject: { topics: ['operator', 'minIsr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'forgotten',
        name: 'The ELR is cleared',
        text: 'The controller clears the ELR and the last known leader. The ELR’s guarantee depended on the old value of min.insync.replicas. With the ISR also empty, no candidate is left for a clean election.',
      },
      question: {
        ask: 'The partition is offline, and the ELR is {1, 2}. Which brokers will be in the ELR after min.insync.replicas drops from 2 to 1?',
        about: { of: 'elr' },
        choices: [
          { answer: [] },
          { answer: [1, 2], ifOnly: 'the ELR does not depend on min.insync.replicas' },
          { answer: [3], ifOnly: 'a minimum of 1 makes any running broker eligible' },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: '2 is back',
        name: 'Broker 2 is not eligible',
        text: 'Broker 2 restarts with every committed record, but the partition stays offline. Before the configuration change, broker 2 would have been elected.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'Brokers 2 and 3 will both be running with every committed record, and min.insync.replicas is 1. Who will be the leader?',
        corrects: 'M39',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 2, ifOnly: 'broker 2 is still in the ELR' },
          { answer: 3, ifOnly: 'the controller elects whichever broker comes back first' },
        ],
      },
    },
    {
      command: { type: 'electLeader', election: 'preferred' },
      beat: {
        label: 'preferred',
        name: 'Preferred election requested',
        text: 'The operator requests a preferred leader election.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'no candidate',
        name: 'The election fails',
        text: 'The election fails with PREFERRED_LEADER_NOT_AVAILABLE. Broker 1, the preferred leader, is down, and the ISR and ELR are both empty.',
      },
    },
    {
      command: { type: 'electLeader', election: 'unclean' },
      beat: {
        label: 'unclean',
        name: 'Unclean election requested',
        text: 'The operator requests an unclean election, accepting the risk of data loss. No other option is left.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'The controller elects broker 2, the first live broker in assignment order. The partition is marked as recovering, because the controller cannot tell whether the new leader has every committed record.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'ISR {2, 3}',
        name: 'The partition recovers',
        text: 'Broker 3 joins the ISR, which completes the recovery. Nothing was lost, because every broker had “a”, but the controller could no longer guarantee that.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: { label: 'read', name: 'Consumer reads “a”', text: 'A consumer reads “a”.' },
    },
  ],
  checks: [
    {
      after: 'nobody',
      expect: { leader: null, isr: [], elr: [1, 2], lastKnownLeader: 1, partitionEpoch: 3 },
    },
    { after: '3 is back', expect: { leader: null, fenced: [1, 2] } },
    {
      after: 'forgotten',
      expect: { isr: [], elr: [], lastKnownLeader: null, partitionEpoch: 4, leaderEpoch: 1 },
    },
    { after: '2 is back', expect: { leader: null, fenced: [1] } },
    { after: 'no candidate', expect: { answers: { preferred: 'PREFERRED_LEADER_NOT_AVAILABLE' } } },
    { after: 'elected', expect: { leader: 2, isr: [2], recovering: true, leaderEpoch: 2 } },
    { after: 'ISR {2, 3}', expect: { isr: [2, 3], recovering: false } },
    { after: 'read', expect: { readValues: ['a'], promises: { lost: 0 } } },
  ],
  breaks: [],
});
