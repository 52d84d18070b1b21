import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** KAFKA-19522. Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'elected-unawares',
  number: 'K8.11',
  chapter: 'Counterexamples found by random testing',
  title: 'Six commands: elected, fenced and unaware',
  summary: 'A broker that hears nothing from the controller becomes leader by registering.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-19522' }],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('lastKnownLeaderAlive', { brokers: [1, 2] }),
  opensAt: 'restart',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.11: the last known leader may be elected although it is fenced. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'held' } },
    { command: { type: 'crash', node: 2 } },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'start', node: 2 },
      beat: {
        label: 'restart',
        text: 'Both brokers crash and start again. What the controller sends to broker 1 is held.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 35_000 },
      beat: {
        label: 'elected',
        text: 'Their crashes cost both their places in ISR and ELR. So broker 1, the last known leader, is elected as it registers. It is fenced, knows of no partition, and refuses every fetch.',
      },
      question: {
        ask: 'Fencing broker 1 will leave the partition without a leader, in leader epoch 1. Broker 1, which led last, then registers but stays fenced. What will the leader epoch be?',
        about: { of: 'leaderEpoch' },
        choices: [
          { answer: 2 },
          { answer: 1, ifOnly: 'the last known leader had to be unfenced before it is elected' },
        ],
      },
    },
  ],
  checks: [
    { after: 'restart', expect: { leader: 1, leaderEpoch: 0 } },
    { after: 'elected', expect: { leader: 1, leaderEpoch: 2, fenced: [1] } },
  ],
  breaks: [{ invariant: 'registrationShape', at: 'elected' }],
});
