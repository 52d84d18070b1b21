import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** KIP-841. The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'fenced-and-let-in',
  number: 'K8.6',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal case of a fenced broker joining the ISR',
  summary:
    'In two commands, a broker whose heartbeats are lost keeps fetching and rejoins the ISR while it is still fenced.',
  level: 'advanced',
  keywords: [
    'fenced broker',
    'network partition',
    'ISR expansion',
    'INELIGIBLE_REPLICA',
    'KIP-841',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-841' }],
  internals: ['partitionEpoch'],
  config: olderKafka('eligibilityCheck'),
  opensAt: 'cut',
  start: {
    label: 'start',
    name: 'Without KIP-841',
    text: 'In this run, a fenced broker is allowed to join the ISR. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.6.',
  },
  steps: [
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'cut' },
      beat: {
        label: 'cut',
        name: 'Broker 1 is disconnected',
        text: 'Messages from the leader, broker 1, no longer reach the controller. All other links still work.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'admitted',
        name: 'A fenced broker joins',
        text: 'Broker 1 is fenced, but it rejoins the ISR a second later. It is fully caught up with the new leader, broker 2. The ISR now has a member that cannot be elected.',
        subject: { topics: ['isr', 'controller'] },
      },
      question: {
        ask: 'The controller will fence broker 1, which then fetches from the new leader. Every leader or ISR change increases the partition epoch. What will that epoch be after 11 s?',
        about: { of: 'partitionEpoch' },
        choices: [
          { answer: 1, ifOnly: 'the leader and the controller keep fenced brokers out of the ISR' },
          { answer: 2 },
        ],
      },
    },
  ],
  checks: [
    { after: 'cut', expect: { leader: 1, fenced: [] } },
    { after: 'admitted', expect: { leader: 2, isr: [1, 2, 3], fenced: [1] } },
  ],
  breaks: [{ invariant: 'registrationShape', at: 'admitted' }],
});
