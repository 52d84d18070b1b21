import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules AP-1, AP-2 row 13, LR-4, RG-2, RG-5; KIP-903. The counterpart of K7.7. */
export const scenario = defineScenario({
  id: 'granted-too-late',
  number: 'K3.5',
  chapter: 'Rejoining the ISR',
  title: 'AlterPartition with a stale broker epoch',
  summary:
    'A broker restarts with an empty disk while a request to add it to the ISR is in flight. The controller rejects the outdated request.',
  level: 'advanced',
  keywords: [
    'INELIGIBLE_REPLICA',
    'IneligibleReplicaException',
    'FailedIsrUpdatesPerSec',
    'disk loss',
    'ABA problem',
    'data loss prevention',
    'KIP-903',
    'KAFKA-14617',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A broker restarts while its AlterPartition request is in flight',
      href: 'https://github.com/apache/kafka/pull/13408',
    },
    { of: 'proposal', id: 'KIP-903' },
    { of: 'proposal', id: 'KAFKA-14617' },
  ],
  covers: ['stale broker epoch'],
  internals: ['brokerEpochs'],
  config: kafkaCluster(),
  opensAt: 'complete',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR. Each time a broker starts, the controller assigns it a new broker epoch.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 400 },
      beat: {
        label: 'complete',
        name: 'Broker 3 is ready to rejoin',
        text: 'Broker 3 resumes after a long pause that got it removed from the ISR. It is unfenced and has the only record, “a”, so its next fetch will qualify it to rejoin.',
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'open', delayMs: 14_000 },
    },
    {
      command: { type: 'advanceClock', ms: 110 },
      beat: {
        label: 'asked',
        name: 'Leader proposes broker 3',
        text: 'Broker 3 fetches, and the leader asks the controller to add it to the ISR. The request includes each member’s broker epoch. This one message is delayed by 14 s, while later messages arrive normally.',
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'open', delayMs: null },
    },
    { command: { type: 'setLink', from: 1, to: 3, state: 'held' } },
    {
      command: { type: 'crash', node: 3, keep: 0 },
      beat: {
        label: 'crash',
        name: 'Broker 3 loses its disk',
        text: 'Broker 3 crashes and loses its disk, so its log is now empty. From now on, the leader’s messages to broker 3 are held up.',
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 13_000 },
      beat: {
        label: 'new start',
        name: 'Broker 3 restarts empty',
        text: 'Broker 3 restarts with an empty log and gets a new broker epoch. The controller registers it once its previous session has expired, and then unfences it. Broker 3 fetches from offset 0.',
        subject: { topics: ['heartbeats'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_005 },
      beat: {
        label: 'refused',
        name: 'AlterPartition is rejected',
        text: 'The delayed request arrives, and the controller rejects it with INELIGIBLE_REPLICA. Broker 3 is registered and unfenced, but the request carries its previous broker epoch. This check keeps an empty replica out of the ISR.',
      },
      question: {
        ask: 'The request to add broker 3 is about to arrive. Since it was sent, broker 3 has lost its log, restarted and been unfenced. What will the ISR be?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'the controller does not check broker epochs, as was the case before Kafka 3.5',
          },
        ],
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 3, state: 'open' },
      beat: {
        label: 'open',
        name: 'Link to broker 3 recovers',
        text: 'Messages from the leader can reach broker 3 again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 copies “a” and rejoins the ISR. This time, the leader’s request carries the current broker epoch.',
      },
    },
  ],
  checks: [
    { after: 'complete', expect: { fenced: [], isr: [1, 2], logEndOffset: { 3: 1 } } },
    {
      after: 'asked',
      expect: {
        isr: [1, 2],
        maximalIsr: [1, 2, 3],
        inFlight: ['AlterPartition'],
        partitionEpoch: 1,
      },
    },
    { after: 'crash', expect: { logEndOffset: { 3: 0 }, maximalIsr: [1, 2, 3] } },
    {
      after: 'new start',
      expect: { fenced: [], logEndOffset: { 3: 0 }, isr: [1, 2], inFlight: ['AlterPartition'] },
    },
    {
      after: 'refused',
      expect: { isr: [1, 2], partitionEpoch: 1, maximalIsr: null, logEndOffset: { 3: 0 } },
    },
    { after: 'back', expect: { isr: [1, 2, 3], logEndOffset: { 3: 1 }, partitionEpoch: 2 } },
  ],
  breaks: [],
});
