import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'last-and-empty',
  number: 'K8.10',
  chapter: 'Counterexamples found by random testing',
  title: 'Six commands: the last member comes back empty',
  summary: 'The broker that lost its log is the last to be fenced, so only it may lead.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-966' }],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('eligibleLeaderReplicas', { brokers: [1, 2] }),
  opensAt: 'committed',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.10: there are no eligible leader replicas, and the last member of the ISR stays in it. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: { label: 'committed', text: 'Both brokers have “a”, and it is acknowledged.' },
    },
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'crash', node: 2, keep: 0 } },
    {
      command: { type: 'start', node: 2 },
      beat: {
        label: 'both fail',
        text: 'Leader 1 freezes. Broker 2 crashes, loses its log and starts again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        text: 'Broker 1 is fenced first, so broker 2 is the last member of the ISR. It comes back and leads with an empty log, while broker 1 still has “a”.',
      },
      question: {
        ask: 'Broker 1 is fenced, then broker 2. Broker 2 comes back empty. Who leads?',
        about: { of: 'leader' },
        choices: [
          {
            answer: 'none',
            ifOnly: 'the controller kept broker 1 as an eligible leader replica and waited for it',
          },
          { answer: 2 },
        ],
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermark: 1 } },
    { after: 'both fail', expect: { values: { 1: ['a'], 2: [] } } },
    { after: 'lost', expect: { leader: 2, isr: [2], values: { 1: ['a'], 2: [] } } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'lost' },
    { invariant: 'noCommittedLoss', at: 'lost' },
    { invariant: 'ackedAllDurable', at: 'lost' },
  ],
});
