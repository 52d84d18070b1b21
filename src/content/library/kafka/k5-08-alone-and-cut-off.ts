import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The network partition of K4.7, with a single ISR member and min.insync.replicas=1. Rules EL-7,
 * ELR-1, FN-4, PR-11, HW-2.
 */
export const scenario = defineScenario({
  id: 'alone-and-cut-off',
  number: 'K5.8',
  chapter: 'Losing every in-sync replica',
  title: 'An isolated leader keeps committing as the only ISR member',
  summary:
    'The only in-sync replica loses contact with the controller. It keeps committing safely, because no other broker can be elected.',
  level: 'advanced',
  keywords: [
    'zombie leader',
    'split brain',
    'network partition',
    'offline partition',
    'fenced broker',
    'min.insync.replicas',
    'broker.session.timeout.ms',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'An isolated leader keeps acknowledging',
      href: 'https://conduktor.io/blog/kafka-network-partition-split-brain-failures',
    },
    { of: 'recording', run: 'named/sole-member-paused' },
  ],
  covers: ['zombie leader alone in the ISR'],
  internals: ['eligibleLeaderReplicas', 'sessions'],
  config: kafkaCluster({ minIsr: 1 }),
  opensAt: 'cut off',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas has its default value of 1. Unclean leader election is disabled.',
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
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'shutdown', broker: 3 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'alone',
        name: 'Both followers shut down',
        text: 'Brokers 2 and 3 shut down, leaving only broker 1 in the ISR. The leader alone satisfies min.insync.replicas, so neither follower becomes an eligible leader replica (ELR).',
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'cut' } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'cut' } },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'cut' } },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'cut' },
      beat: {
        label: 'cut off',
        name: 'The leader is isolated',
        text: 'A network partition separates broker 1 from the controller and from broker 2. Clients can still reach broker 1.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'], broker: 1 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'ack b',
        name: 'The leader commits alone',
        text: 'Broker 1 commits and acknowledges “b” on its own. It is the only member of the ISR, so it advances the high watermark to 2 without contacting any other node.',
      },
      question: {
        ask: 'The ISR is {1}, and brokers 2 and 3 are down. What will the status of the acks=all request for “b” be after 5 ms?',
        corrects: 'M02',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'pending',
            ifOnly: 'acks=all waits for every replica, including those outside the ISR',
          },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 12_000 },
      beat: {
        label: 'nobody',
        name: 'Broker 1 is fenced',
        text: 'Broker 1’s session expires, and the controller marks the partition as leaderless. Broker 2 is running again but cannot be elected, because only broker 1 is in the ELR.',
        subject: { topics: ['heartbeats', 'leaderEpoch', 'network'] },
      },
      question: {
        ask: 'The controller cannot reach broker 1, the only ISR member, and broker 2 is restarting. Who will be the leader according to the controller?',
        corrects: 'M39',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          {
            answer: 2,
            ifOnly: 'broker 2 is in the ISR or ELR, or unclean leader election is enabled',
          },
          { answer: 1, ifOnly: 'the controller knows that broker 1 is still running' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'], broker: 1 },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'A producer that still treats broker 1 as the leader sends “c” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'ack c',
        name: 'The fenced leader commits',
        text: 'Broker 1 commits and acknowledges “c”, unaware that it has been fenced. This is safe because no other broker can be elected, so no conflicting record can be written at offset 2.',
      },
      question: {
        ask: 'Broker 1 does not know that it has been fenced, and its own ISR is still {1}. What response will the producer of “c” get?',
        about: { of: 'answer', sentAt: 'send c' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'none', ifOnly: 'a leader has to check with the controller before committing' },
          {
            answer: 'NOT_LEADER_OR_FOLLOWER',
            ifOnly: 'a leader steps down when it loses contact with the controller',
          },
        ],
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'open' } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'open' } },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'open' } },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'open' },
      beat: { label: 'whole', name: 'The network is restored', text: 'The network is restored.' },
    },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: '1 leads',
        name: 'Broker 1 is elected again',
        text: 'Broker 1 steps down and is then re-elected from the ELR in epoch 2. Its next heartbeat lets the controller unfence it. Broker 2 replicates “b” and “c” and joins the ISR.',
        subject: { topics: ['leaderEpoch', 'heartbeats'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'No record is lost',
        text: 'A consumer reads “a”, “b” and “c”. With unclean leader election enabled, broker 2 would have been elected with only “a”, and the other two records would be lost.',
      },
    },
  ],
  checks: [
    { after: 'alone', expect: { isr: [1], elr: [], leader: 1, partitionEpoch: 2 } },
    { after: 'ack b', expect: { highWatermark: 2, requests: { 'send b': 'acknowledged' } } },
    {
      after: 'nobody',
      expect: {
        leader: null,
        isr: [],
        elr: [1],
        leaderEpoch: 1,
        fenced: [1, 3],
        beliefs: { 1: { leader: 1, isr: [1] } },
      },
    },
    { after: 'ack c', expect: { highWatermarks: { 1: 3 }, leader: null } },
    { after: '1 leads', expect: { leader: 1, leaderEpoch: 2, isr: [1, 2], recovering: false } },
    {
      after: 'read',
      expect: { readValues: ['a', 'b', 'c'], promises: { acknowledged: 3, lost: 0 } },
    },
  ],
  breaks: [],
});
