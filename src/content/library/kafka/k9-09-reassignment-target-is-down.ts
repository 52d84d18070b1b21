import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules RA-1 to RA-5. */
export const scenario = defineScenario({
  id: 'reassignment-target-is-down',
  number: 'K9.9',
  chapter: 'Clients, reassignment and retention',
  title: 'A reassignment waits for a broker that is down',
  summary:
    'Kafka accepts a reassignment to a crashed broker, and waits without a timeout. Writes continue, and nothing counts as under-replicated.',
  level: 'advanced',
  keywords: [
    'target broker down',
    'reassignment to a dead broker',
    'Adding Replicas',
    'cancel reassignment',
    'kafka-reassign-partitions',
    'KIP-455',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-455' }],
  config: kafkaCluster({ brokers: [1, 2, 3], kafka: { replicas: [1, 2] } }),
  opensAt: 'accepted',
  start: {
    label: 'start',
    name: 'Two replicas',
    text: 'The partition has replicas on brokers 1 and 2. Broker 3 has none.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 20 } },
    { command: { type: 'crash', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'down',
        name: 'Broker 3 is down',
        text: 'Broker 3 crashes, and the controller fences it. The broker stays registered, although it is down.',
      },
    },
    { command: { type: 'reassign', replicas: [1, 3] } },
    {
      command: { type: 'advanceClock', ms: 200 },
      beat: {
        label: 'accepted',
        name: 'The request is accepted',
        text: 'An operator moves broker 2’s replica to broker 3, and the controller accepts the request. The controller checks that broker 3 is registered, but not that it is running.',
        subject: { topics: ['operator', 'isr'] },
      },
    },
    { command: { type: 'advanceClock', ms: 60_000 } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'waiting',
        name: 'The reassignment waits',
        text: 'A minute later, the reassignment still waits for broker 3, and writes succeed. Broker 2 keeps its replica, so UnderReplicatedPartitions stays at 0. Only starting broker 3, cancelling or another reassignment ends the wait.',
        subject: { topics: ['isr'] },
      },
      question: {
        ask: 'Broker 3 stays down for another minute. What response will an acks=all write of “b” get then?',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'broker 2 gives up its replica when the reassignment starts',
          },
          { answer: 'none', ifOnly: 'acks=all waits for a replica that is being added' },
        ],
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'complete',
        name: 'Broker 3 returns',
        text: 'Broker 3 restarts, copies both records and joins the ISR, which completes the reassignment. Only now does broker 2 delete its replica.',
        subject: { topics: ['isr'] },
      },
    },
  ],
  checks: [
    { after: 'accepted', expect: { replicas: [1, 2, 3], isr: [1, 2] } },
    {
      after: 'waiting',
      expect: { replicas: [1, 2, 3], isr: [1, 2], promises: { acknowledged: 2 } },
    },
    { after: 'complete', expect: { replicas: [1, 3], isr: [1, 3], values: { 3: ['a', 'b'] } } },
  ],
  breaks: [],
});
