import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * Shows why KIP-497 needs the maximal ISR. Broker 3 comes before broker 2 in the assignment, so it
 * is the next leader.
 */
export const scenario = defineScenario({
  id: 'unconfirmed-shrink',
  number: 'K7.5',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'Why a leader must wait for an ISR shrink to be confirmed',
  summary:
    'A hypothetical leader applies an ISR shrink before it is confirmed. The request is lost, and the controller elects the lagging follower.',
  level: 'advanced',
  keywords: [
    'data loss',
    'maximal ISR',
    'AlterPartition',
    'AlterIsr',
    'network partition',
    'replica.lag.time.max.ms',
    'KIP-497',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Why the leader must use the maximal ISR',
      href: 'https://github.com/apache/kafka/pull/9100',
    },
    { of: 'proposal', id: 'KIP-497' },
  ],
  covers: ['lost AlterPartition response'],
  config: olderKafka('maximalIsr', { kafka: { replicas: [1, 3, 2] } }),
  opensAt: 'send b',
  start: {
    label: 'start',
    name: 'A hypothetical rule',
    text: 'In this hypothetical Kafka 4.4, a leader applies an ISR shrink without waiting for confirmation. No release did this. Before Kafka 2.7, leaders wrote the change to ZooKeeper and waited for the result. The replica assignment is 1, 3, 2.',
  },
  steps: [
    { command: { type: 'setLink', from: 1, to: 3, state: 'held' } },
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'lags',
        name: 'Broker 3 falls behind',
        text: 'The leader’s responses to broker 3 are delayed, so only broker 2 replicates “a”. The high watermark cannot advance while broker 3 is in the ISR.',
        subject: { topics: ['network', 'highWatermark'] },
      },
    },
    { command: { type: 'advanceClock', ms: 30_000 } },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'cut' },
      beat: {
        label: 'cut off',
        name: 'Controller link fails',
        text: 'After 30 s, the leader’s link to the controller also fails. The leader keeps serving producers and broker 2.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'send b',
        name: '“b” waits for broker 3',
        text: 'A producer sends “b” with acks=all and has to wait for broker 3. Brokers 1 and 2 already have the record.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_135 },
      beat: {
        label: 'shrink',
        name: 'The leader shrinks too early',
        text: 'The leader drops broker 3 from its own ISR and commits “b” without confirmation. Broker 3 has exceeded replica.lag.time.max.ms, but the AlterPartition request to remove it never reaches the controller.',
        subject: { topics: ['isr', 'highWatermark', 'network'] },
      },
      question: {
        ask: 'The leader proposes the ISR {1, 2} but gets no response. Brokers 1 and 2 each have two records. What will the high watermark be?',
        corrects: 'M24',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          {
            answer: 0,
            ifOnly:
              'the leader keeps using the larger ISR until the shrink is confirmed, as KIP-497 requires',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'answer',
        name: '“b” is acknowledged',
        text: 'The producer receives an acknowledgement for “b”. The controller still lists broker 3 as in sync and eligible for election.',
        subject: { topics: ['produce', 'controller'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 6_740 },
      beat: {
        label: 'elected',
        name: 'Empty broker 3 is elected',
        text: 'The controller fences broker 1 and elects broker 3, whose log is empty. Broker 3 is still in the controller’s ISR and is next in assignment order. The acknowledged record “b” is lost.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_400 },
      beat: {
        label: 'cut',
        name: 'Broker 2 truncates its log',
        text: 'Broker 2 truncates “a” and “b” to match the new leader. To prevent this, a real leader uses the maximal ISR (KIP-497). It waits for every member of both the old and the proposed ISR until the controller responds.',
      },
    },
  ],
  checks: [
    { after: 'lags', expect: { logEndOffset: { 1: 1, 2: 1, 3: 0 }, highWatermark: 0 } },
    { after: 'send b', expect: { logEndOffset: { 2: 2, 3: 0 }, highWatermark: 0 } },
    { after: 'shrink', expect: { isr: [1, 2, 3], highWatermark: 2 } },
    { after: 'answer', expect: { promises: { acknowledged: 2 }, isr: [1, 2, 3] } },
    { after: 'elected', expect: { leader: 3, isr: [2, 3], logEndOffset: { 2: 2, 3: 0 } } },
    { after: 'cut', expect: { logEndOffset: { 2: 0, 3: 0 } } },
  ],
  breaks: [
    { invariant: 'quorumSuperset', at: 'shrink' },
    { invariant: 'isrHoldsCommitted', at: 'shrink' },
    { invariant: 'noCommittedLoss', at: 'elected' },
    { invariant: 'ackedAllDurable', at: 'elected' },
  ],
});
