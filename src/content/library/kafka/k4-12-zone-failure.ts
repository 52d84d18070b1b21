import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';
import { roundRobinPlacement } from '#models/kafka/zones/placement';

/** One of three zones fails, with the leader and a voter in it. Rules ZN-1 and QU-1. */
export const scenario = defineScenario({
  id: 'zone-failure',
  number: 'K4.12',
  chapter: 'Leader failover',
  title: 'An availability zone fails',
  summary:
    'The leader’s zone goes down. Two replicas and two controller voters remain, so writes resume after the failover.',
  level: 'intermediate',
  keywords: [
    'broker.rack',
    'rack awareness',
    'multi-AZ',
    'AZ outage',
    'data center',
    'controller quorum',
    'stretch cluster',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-36' }],
  config: kafkaCluster({ kafka: roundRobinPlacement([1, 2, 3], 3, 'dedicated') }),
  opensAt: 'failed',
  start: {
    label: 'start',
    name: 'Three zones',
    text: 'Each of three zones holds one broker and one controller voter. The topic has min.insync.replicas=2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['x'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'committed',
        name: '“x” is committed',
        text: 'Record “x” is committed, so every zone has a copy.',
      },
    },
    {
      command: { type: 'failZone', zone: 'a' },
      beat: {
        label: 'failed',
        name: 'Zone A fails',
        text: 'Zone A fails, and takes the leader and one voter with it. The other two voters are a majority, so the controller keeps working.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'Broker 1’s session expires, and the controller elects broker 2. Until then, producers had no leader to write to.',
        subject: { topics: ['heartbeats', 'leaderEpoch'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['y'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'writes',
        name: 'Writes resume',
        text: 'Record “y” is acknowledged while zone A is still down. Two replicas satisfy min.insync.replicas, but the cluster could not take another failure.',
      },
      question: {
        ask: 'Zone A is still down, and the producer has sent “y” with acks=all. What will the high watermark be in 1 s?',
        about: { of: 'highWatermark' },
        choices: [{ answer: 2 }, { answer: 1, ifOnly: 'acks=all needs a copy in every zone' }],
      },
    },
    { command: { type: 'restoreZone', zone: 'a' } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'restored',
        name: 'Zone A returns',
        text: 'Zone A is restored. Broker 1 fetches “y” and rejoins the ISR, and no acknowledged record was lost.',
      },
    },
  ],
  checks: [
    { after: 'elected', expect: { leader: 2, isr: [2, 3] } },
    { after: 'writes', expect: { highWatermark: 2, promises: { acknowledged: 2, lost: 0 } } },
    { after: 'restored', expect: { isr: [1, 2, 3], values: { 1: ['x', 'y'] } } },
  ],
  breaks: [],
});
