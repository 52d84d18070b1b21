import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** KIP-841. Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'fenced-and-let-in',
  number: 'K8.6',
  chapter: 'Counterexamples found by random testing',
  title: 'Two commands: fenced, and let in again',
  summary:
    'A broker whose heartbeats are lost goes on fetching, and returns to the ISR while it is fenced.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-841' }],
  internals: ['partitionEpoch'],
  config: olderKafka('eligibilityCheck'),
  opensAt: 'cut',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.6: a fenced broker may join the ISR. This is the shortest failure that random walks found for it.',
  },
  steps: [
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'cut' },
      beat: {
        label: 'cut',
        text: 'Nothing that leader 1 sends reaches the controller. All other links work.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'admitted',
        text: 'Broker 1 is fenced and follows broker 2. It lacks nothing, so a second later it is back in the ISR: a member that cannot be elected.',
      },
      question: {
        ask: 'The controller will fence broker 1, which then fetches from the new leader. Every change of leader or ISR raises the partition epoch. What will it be after 11 s?',
        about: { of: 'partitionEpoch' },
        choices: [
          { answer: 1, ifOnly: 'the leader and the controller kept fenced brokers out of the ISR' },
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
