import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** A slow link stands in for the time that a new replica needs to copy a large log. Rules RA-2, RA-4 and RA-8. */
export const scenario = defineScenario({
  id: 'raising-the-replication-factor',
  number: 'K9.5',
  chapter: 'Clients, reassignment and retention',
  title: 'Raising the replication factor from 1 to 2',
  summary:
    'A reassignment adds a second replica. With min.insync.replicas=2, acks=all writes fail until the new replica has caught up.',
  level: 'advanced',
  keywords: [
    'increase replication factor',
    'kafka-reassign-partitions',
    'adding replicas',
    'NOT_ENOUGH_REPLICAS',
    'min.insync.replicas',
    'KIP-455',
    'partition reassignment',
    'new broker',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'clients/reassign-below-min-isr' },
    { of: 'proposal', id: 'KIP-455' },
  ],
  config: kafkaCluster({ brokers: [1, 2], kafka: { replicas: [1] } }),
  opensAt: 'adding',
  start: {
    label: 'start',
    name: 'A single replica',
    text: 'This partition has only one replica, on broker 1, although min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'one copy',
        name: 'One copy is enough',
        text: 'The leader acknowledges the acks=all write of “a” with a single copy. Kafka caps min.insync.replicas at the number of replicas.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'open', delayMs: 2_000 } },
    { command: { type: 'reassign', replicas: [1, 2] } },
    {
      command: { type: 'advanceClock', ms: 200 },
      beat: {
        label: 'adding',
        name: 'Broker 2 is being added',
        text: 'An operator starts a reassignment that adds broker 2 as a replica. Broker 2 starts with an empty log, outside the ISR. Copying takes a while, because its link is slow.',
        subject: { topics: ['operator', 'isr'] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'rejected',
        name: 'Writes are rejected',
        text: 'The leader rejects “b” with NOT_ENOUGH_REPLICAS, although no broker has failed. Broker 2 already counts as a replica, so the minimum is now 2. Keep min.insync.replicas at 1 during the reassignment to avoid this outage.',
      },
      question: {
        ask: 'The ISR is still {1}, as it was for “a”. What response will the acks=all write of “b” get?',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          {
            answer: 'acknowledged',
            ifOnly: 'a new replica counts only after the reassignment has completed',
          },
          { answer: 'none', ifOnly: 'the leader queues writes until the ISR is large enough' },
        ],
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'open', delayMs: null } },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'complete',
        name: 'The reassignment completes',
        text: 'Broker 2 catches up and joins the ISR, which completes the reassignment. Adding a replica changes neither the leader nor the leader epoch.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'two copies',
        name: 'Writes succeed again',
        text: 'The producer sends “b” again, and the write succeeds with two copies.',
      },
    },
  ],
  checks: [
    { after: 'one copy', expect: { isr: [1], promises: { acknowledged: 1 } } },
    { after: 'adding', expect: { isr: [1], values: { 2: [] } } },
    { after: 'rejected', expect: { values: { 1: ['a'] }, promises: { refused: 1 } } },
    { after: 'complete', expect: { isr: [1, 2], leader: 1, leaderEpoch: 0 } },
    { after: 'two copies', expect: { values: { 2: ['a', 'b'] }, promises: { acknowledged: 2 } } },
  ],
  breaks: [],
});
