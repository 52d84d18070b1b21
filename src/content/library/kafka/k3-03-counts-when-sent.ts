import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules ST-3, HW-2, HW-6; AsyncIsr in hachikuji/kafka-specification. min.insync.replicas is 1, so an ISR with a single
 * member can commit.
 */
export const scenario = defineScenario({
  id: 'counts-when-sent',
  number: 'K3.3',
  chapter: 'Rejoining the ISR',
  title: 'The leader waits for a follower it is still adding to the ISR',
  summary:
    'As soon as a leader proposes a new ISR member, commits wait for that member too. A leader crash shows why this is necessary.',
  level: 'advanced',
  keywords: [
    'maximal ISR',
    'pending expansion',
    'ISR expansion',
    'AlterPartition',
    'data loss prevention',
    'leader failover',
    'KIP-497',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Why the leader must wait for a proposed ISR member',
      href: 'https://github.com/apache/kafka/pull/9100',
    },
    { of: 'recording', run: 'named/pending-expand' },
    { of: 'proposal', id: 'KIP-497' },
  ],
  config: kafkaCluster({ brokers: [1, 2], minIsr: 1 }),
  opensAt: 'alone',
  start: {
    label: 'start',
    name: 'Two brokers in the ISR',
    text: 'Both brokers are in the ISR, and min.insync.replicas is 1. With this setting, a leader that is alone in the ISR can commit records.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'pause', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'Broker 2 leaves the ISR',
        text: 'Broker 2 has been frozen for 11 s, so the controller has fenced it. The ISR is {1}. Both log end offsets and the high watermark are 1.',
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 400 },
      beat: {
        label: 'unfenced',
        name: 'Broker 2 is unfenced',
        text: 'Broker 2 resumes, and the controller unfences it. Broker 2 fetched just before the leader saw this change, so it cannot rejoin the ISR until its next fetch, half a second later.',
      },
    },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'held' } },
    {
      command: { type: 'advanceClock', ms: 120 },
      beat: {
        label: 'asked',
        name: 'Expansion is unconfirmed',
        text: 'The controller adds broker 2 to the ISR, but its response is held up. The leader requested the change when broker 2 fetched again, and does not know whether it succeeded.',
        subject: { topics: ['alterPartition', 'isr', 'network'] },
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'held' } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all. Messages from the leader to broker 2 are now held up as well.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'waits',
        name: '“b” waits for broker 2',
        text: 'The leader appends “b” but does not commit it without broker 2. The last confirmed ISR is {1}, but the controller may already have added broker 2. The leader therefore waits for the maximal ISR, {1, 2}.',
      },
      question: {
        ask: 'The leader’s confirmed ISR is {1}, and its request for {1, 2} is pending. min.insync.replicas is 1. What will the high watermark be after it appends “b” at offset 1?',
        corrects: 'M24',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          { answer: 2, ifOnly: 'the leader waits only for members of the confirmed ISR' },
        ],
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'Leader crashes',
        text: 'The leader crashes. The producer of “b” never receives an acknowledgement.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'elected',
        name: 'Broker 2 becomes leader',
        text: 'Broker 2 is elected without “b”, but no acknowledged record is lost. If broker 1 had committed “b” on its own, this clean election would have lost a committed record.',
      },
      question: {
        ask: 'Broker 1 is down. The controller’s ISR is {1, 2}, and broker 2 is missing “b”. Which broker will become the leader?',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          {
            answer: 'none',
            ifOnly: 'an ISR change takes effect only once the leader has received the response',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'alone', expect: { isr: [1], fenced: [2], highWatermark: 1 } },
    { after: 'unfenced', expect: { fenced: [], isr: [1], maximalIsr: null } },
    {
      after: 'asked',
      expect: { isr: [1, 2], maximalIsr: [1, 2], partitionEpoch: 2, beliefs: { 1: { isr: [1] } } },
    },
    {
      after: 'waits',
      expect: { highWatermark: 1, logEndOffset: { 1: 2, 2: 1 }, requests: { 'send b': 'pending' } },
    },
    {
      after: 'elected',
      expect: { leader: 2, isr: [2], leaderEpoch: 1, highWatermark: 1, promises: { lost: 0 } },
    },
  ],
  breaks: [],
});
