import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * All three brokers shut down cleanly, and the next leader comes from the ELR. Rules CS-1, CS-2,
 * CS-7, ELR-1, ELR-4, EL-4, EL-7, UF-1, RG-4, HW-1.
 */
export const scenario = defineScenario({
  id: 'one-after-another',
  number: 'K5.1',
  chapter: 'Losing every in-sync replica',
  title: 'Controlled shutdown of every broker',
  summary:
    'Three brokers shut down in turn. The ISR becomes empty, and the next leader is elected from the eligible leader replicas (ELR).',
  level: 'intermediate',
  keywords: [
    'stop every broker',
    'offline partition',
    'empty ISR',
    'data loss',
    'acks=1',
    'min.insync.replicas',
    'cluster restart',
    'OfflinePartitionsCount',
    'KIP-966',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/elr-election' },
    { of: 'proposal', id: 'KIP-966' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster(),
  opensAt: 'stop 2',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. If the ISR falls below that minimum, the controller tracks eligible leader replicas (ELR), which can still be elected safely. The ELR is empty for now.',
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
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'stop 3',
        name: 'Broker 3 shuts down',
        text: 'Broker 3 shuts down cleanly and leaves the ISR. Brokers 1 and 2 can keep committing records without it, so broker 3 is not added to the ELR.',
      },
    },
    { command: { type: 'shutdown', broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'stop 2',
        name: 'Broker 2 moves to the ELR',
        text: 'Broker 2 shuts down and moves from the ISR to the ELR. The ISR is now below min.insync.replicas, so the high watermark cannot advance. Broker 2 will have every committed record no matter how long it stays down.',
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
        text: 'The leader acknowledges “b”, because min.insync.replicas applies only to acks=all. The high watermark stays at 1, so consumers cannot read the record.',
      },
    },
    {
      command: { type: 'shutdown', broker: 1 },
      beat: {
        label: 'stop 1',
        name: 'Broker 1 starts to shut down',
        text: 'Broker 1, the last running broker, requests a controlled shutdown.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1 shuts down, leaving the partition without a leader. The ISR is empty and the ELR is {1, 2}. The controller records broker 1 as the last known leader.',
      },
      question: {
        ask: 'Broker 1 is the only member of the ISR. What will the ISR be after it shuts down cleanly?',
        corrects: 'M26',
        about: { of: 'isr' },
        choices: [
          { answer: [] },
          {
            answer: [1],
            ifOnly:
              'Kafka keeps the last member in the ISR, as it does when eligible leader replicas are disabled',
          },
        ],
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 9_000 },
      beat: {
        label: '3 is back',
        name: 'Broker 3 is not eligible',
        text: 'Broker 3 restarts, but the partition stays offline. Although broker 3 has “a”, it is in neither the ISR nor the ELR, so the controller cannot elect it.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'The ISR is empty and the ELR is {1, 2}. If broker 3 restarts first, who will be the leader?',
        corrects: 'M39',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 3, ifOnly: 'the controller elects whichever broker comes back first' },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: '2 leads',
        name: 'Broker 2 is elected',
        text: 'Broker 2 restarts and is elected from the ELR in a clean election. Broker 3 joins the ISR, which meets min.insync.replicas again, so the ELR is cleared. Neither broker has “b”.',
      },
      question: {
        ask: 'Only broker 1 has the acknowledged record “b”. Broker 2 is in the ELR and now restarts after a clean shutdown. What happens to “b”?',
        corrects: 'M06',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'lost' },
          {
            answer: 'acknowledged',
            ifOnly: 'the controller waits for broker 1, the previous leader',
          },
        ],
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: '1 is back',
        name: 'Broker 1 truncates “b”',
        text: 'Broker 1 returns as a follower and truncates “b” from its log. Every shutdown was clean, yet an acknowledged record is lost. An acks=1 write is not safe while the ISR is below min.insync.replicas.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “a”',
        text: 'A consumer reads “a”, the only record that was ever committed.',
      },
    },
  ],
  checks: [
    { after: 'stop 3', expect: { isr: [1, 2], elr: [] } },
    {
      after: 'stop 2',
      expect: { isr: [1], elr: [2], leader: 1, leaderEpoch: 0, partitionEpoch: 2 },
    },
    { after: 'ack b', expect: { requests: { 'send b': 'acknowledged' }, highWatermark: 1 } },
    {
      after: 'nobody',
      expect: {
        isr: [],
        elr: [1, 2],
        leader: null,
        leaderEpoch: 1,
        lastKnownLeader: 1,
        fenced: [1, 2, 3],
      },
    },
    { after: '3 is back', expect: { leader: null, fenced: [1, 2], partitionEpoch: 3 } },
    {
      after: '2 leads',
      expect: {
        leader: 2,
        leaderEpoch: 2,
        isr: [2, 3],
        elr: [],
        recovering: false,
        lastKnownLeader: null,
      },
    },
    { after: '1 is back', expect: { isr: [1, 2, 3], logEndOffset: { 1: 1, 2: 1, 3: 1 } } },
    { after: 'read', expect: { readValues: ['a'] } },
  ],
  breaks: [],
});
