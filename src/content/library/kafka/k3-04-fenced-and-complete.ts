import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules EX-1, FF-5, HW-5, AP-2 row 13, LR-4, CS-2, CS-6; KIP-841. The counterpart of K7.6. */
export const scenario = defineScenario({
  id: 'fenced-and-complete',
  number: 'K3.4',
  chapter: 'Rejoining the ISR',
  title: 'A fenced broker cannot join the ISR',
  summary:
    'A fenced broker stays out of the ISR even with every record. The controller also rejects one that shuts down while it is being added.',
  level: 'intermediate',
  keywords: [
    'INELIGIBLE_REPLICA',
    'IneligibleReplicaException',
    'AlterPartition',
    'FailedIsrUpdatesPerSec',
    'controlled shutdown',
    'slow startup',
    'under-replicated',
    'KIP-841',
    'KAFKA-13916',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Brokers that are fenced or shutting down must not join the ISR',
      href: 'https://github.com/apache/kafka/pull/12240',
    },
    { of: 'proposal', id: 'KIP-841' },
    { of: 'proposal', id: 'KAFKA-13916' },
  ],
  config: kafkaCluster(),
  opensAt: 'complete',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'crash', node: 3 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    { command: { type: 'advanceClock', ms: 20 } },
    {
      command: { type: 'start', node: 3, unfenceMs: 5_000 },
      beat: {
        label: 'start 3',
        name: 'Broker 3 restarts',
        text: 'Broker 3 restarts after a crash that left the ISR at {1, 2}. Startup is slow, so the broker will stay fenced for 5 s after it registers.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'complete',
        name: 'Caught up but still fenced',
        text: 'Broker 3 has every record, but it cannot join the ISR while it is fenced. Any ISR member must be able to take over as leader, and a fenced broker cannot.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'Broker 3 is about to catch up with the leader while it is still fenced. What will the ISR be?',
        corrects: 'M25',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'catching up is the only condition for joining, as it was before Kafka 3.3',
          },
        ],
      },
    },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'held' } },
    {
      command: { type: 'advanceClock', ms: 4_100 },
      beat: {
        label: 'asked',
        name: 'Leader proposes broker 3',
        text: 'Broker 3 is unfenced, and the leader asks the controller to add it to the ISR. New commits now wait for broker 3 too. The request is held up on its way to the controller.',
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    {
      command: { type: 'advanceClock', ms: 60 },
      beat: {
        label: 'stops',
        name: 'Broker 3 shuts down',
        text: 'An operator shuts down broker 3. It is neither a leader nor an ISR member, so the controller immediately fences it and approves the shutdown.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'refused',
        name: 'AlterPartition is rejected',
        text: 'The request arrives, and the controller rejects it with INELIGIBLE_REPLICA. The controller validates every member of a proposed ISR, and broker 3 is fenced again.',
      },
      question: {
        ask: 'The leader’s request for the ISR {1, 2, 3} is about to reach the controller, which has just fenced broker 3. What will the ISR be?',
        corrects: 'M23',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'the controller records whatever ISR the leader proposed',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'dropped',
        name: 'Leader drops its proposal',
        text: 'The leader reverts to the ISR {1, 2} and stops waiting for broker 3. It will try again only when broker 3 is eligible and sends another fetch.',
        subject: { topics: ['alterPartition', 'isr'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'goes on',
        name: '“c” is committed',
        text: 'A new record, “c”, is committed on brokers 1 and 2 and acknowledged within 8 ms.',
      },
    },
  ],
  checks: [
    { after: 'start 3', expect: { isr: [1, 2], fenced: [3], highWatermark: 2 } },
    {
      after: 'complete',
      expect: { fenced: [3], isr: [1, 2], maximalIsr: null, logEndOffset: { 1: 2, 3: 2 } },
    },
    {
      after: 'asked',
      expect: { fenced: [], isr: [1, 2], maximalIsr: [1, 2, 3], inFlight: ['AlterPartition'] },
    },
    {
      after: 'stops',
      expect: { fenced: [3], isr: [1, 2], maximalIsr: [1, 2, 3], partitionEpoch: 1 },
    },
    {
      after: 'refused',
      expect: { isr: [1, 2], partitionEpoch: 1, inFlight: ['AlterPartitionReply'] },
    },
    {
      after: 'dropped',
      expect: { isr: [1, 2], maximalIsr: null, beliefs: { 1: { isr: [1, 2] } } },
    },
    { after: 'goes on', expect: { highWatermark: 3 } },
  ],
  breaks: [],
});
