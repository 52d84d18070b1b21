import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules CS-1 to CS-9, RG-2 to RG-6, EL-5, OP-1. Follows the recording named/rolling-restart. */
export const scenario = defineScenario({
  id: 'rolling-restart',
  number: 'K3.7',
  chapter: 'Rejoining the ISR',
  title: 'A rolling restart without failed writes',
  summary:
    'Brokers are restarted one at a time, and each rejoins the ISR before the next one stops. Every write is acknowledged.',
  level: 'beginner',
  keywords: [
    'controlled shutdown',
    'upgrade',
    'maintenance',
    'zero downtime',
    'preferred leader',
    'under-replicated',
    'UnderReplicatedPartitions',
    'broker.session.timeout.ms',
    'FENCED_LEADER_EPOCH',
    'KAFKA-20075',
    'graceful shutdown',
    'patching',
    'safe restart',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/rolling-restart' },
    {
      of: 'case',
      title: 'Leadership does not return to the preferred leader immediately',
      href: 'https://issues.apache.org/jira/browse/KAFKA-20075',
    },
  ],
  covers: ['rolling restart'],
  internals: ['partitionEpoch', 'savedState'],
  config: kafkaCluster(),
  opensAt: 'moved',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and each one is about to be restarted. Broker 1 is the leader, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    {
      command: { type: 'shutdown', broker: 1 },
      beat: {
        label: 'stop 1',
        name: 'Broker 1 begins shutdown',
        text: 'Broker 1, the leader, asks the controller for a controlled shutdown.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 60 },
      beat: {
        label: 'moved',
        name: 'Broker 2 becomes leader',
        text: 'The controller makes broker 2 the leader and removes broker 1 from the ISR. The leader epoch increases to 1. Unlike a crash, a controlled shutdown does not wait for a session to expire.',
        subject: { topics: ['leaderEpoch', 'isr', 'heartbeats'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_440 },
      beat: {
        label: 'stopped',
        name: 'Broker 1 stops',
        text: 'Broker 1 stops once the other brokers know about the new leader. It leaves a clean-shutdown marker on its disk.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'one away',
        name: '“b” is committed',
        text: 'Record “b” is committed on brokers 2 and 3. With three replicas and min.insync.replicas=2, writes continue while one broker is down.',
      },
    },
    {
      command: { type: 'start', node: 1 },
      beat: {
        label: 'start 1',
        name: 'Broker 1 restarts',
        text: 'The operator starts broker 1 again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_000 },
      beat: {
        label: 'too early',
        name: 'Registration is rejected',
        text: 'The controller rejects broker 1’s first attempts to register. The previous session stays valid for 9 s after the last heartbeat, even after a clean shutdown. Restarting any faster does not help.',
        subject: { topics: ['heartbeats'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'whole',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 registers, copies “b” and rejoins the ISR as a follower. It is the preferred leader, but rejoining the ISR does not move leadership back.',
      },
      question: {
        ask: 'Broker 1, the former leader and first in the replica assignment, is about to rejoin the ISR. Which broker will be the leader afterwards?',
        corrects: 'M41',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          {
            answer: 1,
            ifOnly:
              'the preferred leader takes over immediately, without waiting for an operator or the rebalance check every 5 minutes',
          },
        ],
      },
    },
    {
      command: { type: 'shutdown', broker: 2 },
      beat: {
        label: 'stop 2',
        name: 'Broker 2 begins shutdown',
        text: 'With all three brokers back in the ISR, the operator shuts down broker 2, the leader.',
      },
    },
    { command: { type: 'advanceClock', ms: 5_000 } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: '2 is back',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 has restarted and rejoined the ISR. Leadership moved to broker 1, the first ISR member in the replica assignment. Record “c” was committed while broker 2 was down.',
        subject: { topics: ['isr', 'leaderEpoch'] },
      },
    },
    {
      command: { type: 'shutdown', broker: 3 },
      beat: {
        label: 'stop 3',
        name: 'Broker 3 begins shutdown',
        text: 'The operator shuts down broker 3 last. It is a follower, so no election is needed.',
      },
    },
    { command: { type: 'advanceClock', ms: 5_000 } },
    { command: { type: 'produce', acks: 'all', values: ['d'] } },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'done',
        name: 'Rolling restart is complete',
        text: 'All three brokers have restarted, and every write was acknowledged. Three ISR shrinks and three expansions have brought the partition epoch to 6. The leader changed twice, so the leader epoch is 2.',
        subject: { topics: ['isr', 'leaderEpoch'] },
      },
      question: {
        ask: 'Broker 3 is about to rejoin the ISR, which completes the rolling restart. What will the partition epoch be?',
        about: { of: 'partitionEpoch' },
        choices: [
          { answer: 6 },
          {
            answer: 5,
            ifOnly:
              'the partition epoch increases only on a leader change, as the leader epoch does',
          },
        ],
      },
    },
  ],
  checks: [
    {
      after: 'moved',
      expect: { leader: 2, leaderEpoch: 1, partitionEpoch: 1, isr: [2, 3], fenced: [] },
    },
    { after: 'stopped', expect: { fenced: [1], isr: [2, 3] } },
    { after: 'one away', expect: { highWatermark: 2, promises: { acknowledged: 2 } } },
    { after: 'too early', expect: { fenced: [1], isr: [2, 3], logEndOffset: { 1: 1 } } },
    { after: 'whole', expect: { isr: [1, 2, 3], leader: 2, fenced: [], partitionEpoch: 2 } },
    {
      after: '2 is back',
      expect: { leader: 1, leaderEpoch: 2, isr: [1, 2, 3], partitionEpoch: 4 },
    },
    {
      after: 'done',
      expect: {
        leader: 1,
        leaderEpoch: 2,
        isr: [1, 2, 3],
        partitionEpoch: 6,
        fenced: [],
        promises: { acknowledged: 4, refused: 0 },
        highWatermarks: { 1: 4 },
      },
    },
  ],
  breaks: [],
});
