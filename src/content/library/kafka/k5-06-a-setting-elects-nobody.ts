import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Changing a topic configuration does not trigger an election. Rules OP-4, OP-6, UF-1, EL-3, EL-4. */
export const scenario = defineScenario({
  id: 'a-setting-elects-nobody',
  number: 'K5.6',
  chapter: 'Losing every in-sync replica',
  title: 'Enabling unclean election does not trigger an election',
  summary:
    'An operator enables unclean leader election on an offline partition. Nothing happens until a broker restart triggers an election.',
  level: 'advanced',
  keywords: [
    'offline partition',
    'no leader',
    'data loss',
    'unclean.leader.election.enable',
    'kafka-leader-election.sh',
    'ELECTION_NOT_NEEDED',
    'ElectionNotNeededException',
    'OfflinePartitionsCount',
    'force an election',
    'recover an offline partition',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/unclean-by-config' },
    { of: 'recording', run: 'named/unclean-command-elr' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster({ minIsr: 1 }),
  opensAt: 'nobody',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 1. Unclean leader election is disabled, which has been the default since Kafka 0.11.',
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
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Both followers shut down',
        text: 'Brokers 2 and 3 shut down, and a producer sends “b” with acks=all. Broker 1 is now the only member of the ISR.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'ack b',
        name: 'The leader commits alone',
        text: 'Broker 1 commits and acknowledges “b” immediately. No other broker has a copy.',
      },
    },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 14_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1 crashes, and the partition goes offline. Broker 2 is running again but cannot be elected. The ISR is empty, and broker 1 is the only eligible leader replica (ELR).',
      },
    },
    {
      command: { type: 'alterConfig', name: 'unclean.leader.election.enable', value: 1 },
      beat: {
        label: 'switch on',
        name: 'Unclean election is enabled',
        text: 'An operator sets unclean.leader.election.enable=true on the topic. This means accepting the loss of “b” to bring the partition back online.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'still',
        name: 'Still no leader',
        text: 'The setting has changed, but the partition still has no leader. The controller applies the setting only when something triggers an election. Its periodic check for unclean elections runs just once every 5 minutes.',
        subject: { topics: ['controller', 'leaderEpoch'] },
      },
      question: {
        ask: 'The partition is offline, broker 2 is running, and unclean leader election has just been enabled. Who will be the leader 5 s from now?',
        corrects: 'M45',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 2, ifOnly: 'changing the setting triggers an election' },
        ],
      },
    },
    {
      command: { type: 'start', node: 3 },
      beat: { label: 'start 3', name: 'Broker 3 restarts', text: 'Broker 3 restarts.' },
    },
    {
      command: { type: 'advanceClock', ms: 3_340 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'The controller unfences broker 3, which triggers an unclean election that broker 2 wins. The controller picks the first live broker in assignment order, which need not be the broker that just returned.',
      },
      question: {
        ask: 'Broker 2 is already running, and now broker 3 comes back. The replica assignment is 1, 2, 3. Who will be the leader?',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          {
            answer: 3,
            ifOnly: 'the controller elects the broker whose return triggers the election',
          },
          {
            answer: 'none',
            ifOnly: 'only the periodic 5-minute check can trigger an unclean election',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'ISR {2, 3}',
        name: '“b” is lost',
        text: 'The partition is back online, but the committed record “b” is lost. Brokers 2 and 3 form the ISR and have only “a”. The only copy of “b” is on broker 1’s disk.',
        subject: { topics: ['isr', 'truncation'] },
      },
    },
    {
      command: { type: 'electLeader', election: 'unclean' },
      beat: {
        label: 'elect',
        name: 'Operator requests election',
        text: 'The operator also requests an unclean election explicitly.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'too late',
        name: 'No election is needed',
        text: 'The controller responds with ELECTION_NOT_NEEDED, because the partition already has a leader. Sent earlier, the same request would have elected broker 2 immediately, regardless of the topic setting.',
      },
    },
  ],
  checks: [
    {
      after: 'ack b',
      expect: { isr: [1], highWatermark: 2, requests: { 'send b': 'acknowledged' } },
    },
    {
      after: 'nobody',
      expect: { leader: null, isr: [], elr: [1], fenced: [1, 3], partitionEpoch: 3 },
    },
    { after: 'still', expect: { leader: null, partitionEpoch: 3 } },
    {
      after: 'elected',
      expect: { leader: 2, leaderEpoch: 2, isr: [2], elr: [], recovering: true, fenced: [1] },
    },
    { after: 'too late', expect: { answers: { elect: 'ELECTION_NOT_NEEDED' }, leader: 2 } },
    {
      after: 'ISR {2, 3}',
      expect: { isr: [2, 3], recovering: false, requests: { 'send b': 'lost' } },
    },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: 'elected' },
    { invariant: 'ackedAllDurable', at: 'elected' },
    { invariant: 'isrHoldsCommitted', at: 'elected' },
  ],
});
