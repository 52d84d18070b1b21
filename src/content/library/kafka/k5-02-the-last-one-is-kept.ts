import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The shutdowns of K5.1 with eligible.leader.replicas.version=0. Rules EL-7, CS-7, UF-1, FF-2 row
 * 5.
 */
export const scenario = defineScenario({
  id: 'the-last-one-is-kept',
  number: 'K5.2',
  chapter: 'Losing every in-sync replica',
  title: 'Without the ELR, only the last ISR member can be elected',
  summary:
    'With eligible leader replicas disabled, the last broker to shut down stays in the ISR. The partition is offline until it returns.',
  level: 'intermediate',
  keywords: [
    'offline partition',
    'no leader',
    'controlled shutdown',
    'eligible.leader.replicas.version',
    'NOT_LEADER_OR_FOLLOWER',
    'NotLeaderOrFollowerException',
    'OfflinePartitionsCount',
    'LEADER_NOT_AVAILABLE',
    'LeaderNotAvailableException',
    'partition unavailable',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/shutdown-all-no-elr' },
    {
      of: 'case',
      title: 'The follower had already left the ISR',
      href: 'https://github.com/confluentinc/librdkafka/issues/1812',
    },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('eligibleLeaderReplicas'),
  opensAt: 'ISR {1}',
  start: {
    label: 'start',
    name: 'The ELR is disabled',
    text: 'This cluster runs without eligible leader replicas (ELR). Its eligible.leader.replicas.version is 0, as in an upgraded cluster that never enabled the feature. The brokers shut down in the same order as in K5.1.',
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
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'shutdown', broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'ISR {1}',
        name: 'Both followers shut down',
        text: 'Brokers 3 and 2 shut down, leaving only broker 1 in the ISR. Broker 2 has every committed record, but the controller does not keep track of that.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'ack b',
        name: '“b” is acknowledged',
        text: 'The leader acknowledges “b” but cannot commit it. The high watermark does not advance while the ISR is below min.insync.replicas.',
      },
    },
    { command: { type: 'shutdown', broker: 1 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1 shuts down but stays in the ISR. The partition has no leader. Without an ELR, the ISR is the controller’s only record of which replicas are safe to elect, so the last member is never removed.',
      },
      question: {
        ask: 'Eligible leader replicas are disabled, and broker 1 is the only member of the ISR. What will the ISR be after it shuts down cleanly?',
        corrects: 'M26',
        about: { of: 'isr' },
        choices: [
          { answer: [1] },
          {
            answer: [],
            ifOnly: 'the controller has an ELR to track which replicas can be elected',
          },
        ],
      },
    },
    { command: { type: 'start', node: 3 } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'two back',
        name: 'Brokers 2 and 3 return',
        text: 'Brokers 2 and 3 restart, but the partition stays offline. Both have “a”, but neither is in the ISR. The controller never inspects logs when it chooses a leader.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'The ISR is {1}, and broker 1 stays down. Who will be the leader once brokers 2 and 3 are running again?',
        corrects: 'M37',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 2, ifOnly: 'a majority of the replicas is enough to elect a leader' },
          { answer: 3, ifOnly: 'the controller elects whichever broker comes back first' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'], broker: 2 },
      beat: {
        label: 'send c',
        name: 'Producer tries broker 2',
        text: 'A producer tries to send “c” to broker 2.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'refused',
        name: 'The write is rejected',
        text: 'Broker 2 rejects the write with NOT_LEADER_OR_FOLLOWER. No broker accepts writes while the partition has no leader.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0, broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read at 2',
        name: 'Consumer reads from broker 2',
        text: 'A consumer that fetches directly from broker 2 still gets “a”. A replica serves reads up to its own high watermark, even without a leader. An ordinary consumer fetches from the leader, so it would have to wait.',
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: '1 leads',
        name: 'Broker 1 is elected again',
        text: 'Broker 1 restarts and becomes the leader again in epoch 2. The followers replicate “b”. No record is lost, because the partition waited for its last leader, which had shut down cleanly.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads both records',
        text: 'A consumer reads “a” and “b”. The cost was a longer outage, and the risk that broker 1 might have come back with records missing.',
      },
    },
  ],
  checks: [
    { after: 'ISR {1}', expect: { isr: [1], leader: 1 } },
    { after: 'nobody', expect: { isr: [1], leader: null, leaderEpoch: 1, fenced: [1, 2, 3] } },
    { after: 'two back', expect: { leader: null, isr: [1], fenced: [1] } },
    { after: 'refused', expect: { answers: { 'send c': 'NOT_LEADER_OR_FOLLOWER' } } },
    { after: 'read at 2', expect: { readValues: ['a'] } },
    {
      after: '1 leads',
      expect: {
        leader: 1,
        leaderEpoch: 2,
        isr: [1, 2, 3],
        highWatermark: 2,
        requests: { 'send b': 'acknowledged' },
      },
    },
    { after: 'read', expect: { readValues: ['a', 'b'] } },
  ],
  breaks: [],
});
