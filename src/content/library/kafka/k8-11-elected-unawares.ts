import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** KAFKA-19522. The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'elected-unawares',
  number: 'K8.11',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal election of a fenced broker (KAFKA-19522)',
  summary:
    'In six commands, a broker that receives nothing from the controller is elected as soon as it registers.',
  level: 'advanced',
  keywords: [
    'fenced leader',
    'last known leader',
    'partition unavailable',
    'ELR',
    'KAFKA-19522',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-19522' }],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('lastKnownLeaderAlive', { brokers: [1, 2] }),
  opensAt: 'restart',
  start: {
    label: 'start',
    name: 'Without the KAFKA-19522 fix',
    text: 'In this run, the last known leader can be elected even while it is fenced. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.11.',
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
        name: 'Both brokers restart',
        text: 'Both brokers crash and restart. Messages from the controller to broker 1 are being held.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 35_000 },
      beat: {
        label: 'elected',
        name: 'A fenced broker is elected',
        text: 'The controller elects broker 1, the last known leader, while it is still fenced. The crashes removed both brokers from the ISR and the ELR. Broker 1 does not know about the partition and rejects every fetch.',
      },
      question: {
        ask: 'Fencing broker 1 will leave the partition without a leader, in leader epoch 1. Broker 1 then registers again but stays fenced. What will the leader epoch be?',
        about: { of: 'leaderEpoch' },
        choices: [
          { answer: 2 },
          {
            answer: 1,
            ifOnly: 'the last known leader has to be unfenced before it can be elected',
          },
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
