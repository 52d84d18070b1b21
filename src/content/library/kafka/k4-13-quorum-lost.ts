import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Two of three combined nodes crash, and the controller is lost with them. Rules QU-1 to QU-3. */
export const scenario = defineScenario({
  id: 'quorum-lost',
  number: 'K4.13',
  chapter: 'Leader failover',
  title: 'Combined nodes lose the controller quorum',
  summary:
    'Two of three nodes that are both broker and controller crash. The ISR cannot shrink, so acks=all times out even with min.insync.replicas=1.',
  level: 'intermediate',
  keywords: [
    'process.roles',
    'broker,controller',
    'controller.quorum.voters',
    'KRaft',
    'no active controller',
    'ISR does not shrink',
    'two brokers down',
    'three-node cluster',
    'majority',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-595' }],
  config: kafkaCluster({
    minIsr: 1,
    kafka: { voters: [{ broker: 1 }, { broker: 2 }, { broker: 3 }] },
  }),
  opensAt: 'crashed',
  start: {
    label: 'start',
    name: 'Three combined nodes',
    text: 'Each node is both a broker and a controller voter. With min.insync.replicas=1, one surviving broker looks like enough.',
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
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'crash', node: 3 },
      beat: {
        label: 'crashed',
        name: 'Two nodes crash',
        text: 'Nodes 2 and 3 crash, and their voters go down with them. One voter of three is no majority, so the controller is unavailable.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 50_000 },
      beat: {
        label: 'timeout',
        name: 'The write times out',
        text: 'The write of “b” fails with REQUEST_TIMED_OUT. Only the controller can change the ISR, so the leader keeps waiting for two brokers that are down.',
      },
      question: {
        ask: 'The producer has sent “b” with acks=all. What will the high watermark be in 50 s, long after the lag limit of 30 s?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2, ifOnly: 'the controller has a quorum and can shrink the ISR' },
          { answer: 1 },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 15_000 },
      beat: {
        label: 'quorum',
        name: 'The quorum returns',
        text: 'Node 2 restarts, and two voters are a majority again. The ISR drops broker 3, and “b” is committed although its producer got an error.',
      },
    },
  ],
  checks: [
    {
      after: 'timeout',
      expect: { leader: 1, isr: [1, 2, 3], highWatermark: 1, promises: { acknowledged: 1 } },
    },
    { after: 'quorum', expect: { isr: [1, 2], highWatermark: 2, values: { 2: ['a', 'b'] } } },
  ],
  breaks: [],
});
