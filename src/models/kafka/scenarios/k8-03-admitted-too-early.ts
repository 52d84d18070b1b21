import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** KAFKA-7128. Cluster and commands are those of a shrunk random walk: found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'admitted-too-early',
  number: 'K8.3',
  chapter: 'Counterexamples found by random testing',
  title: 'Seven commands: in the ISR before the record arrives',
  summary:
    'A broker with an empty log has reached the high watermark of a new leader, and is let in.',
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-7128' }],
  config: olderKafka('epochStartCheck'),
  opensAt: 'committed',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, that of K7.3: a follower may join the ISR before it has reached the start of the leader’s epoch. This is the shortest failure that random walks found for it.',
  },
  steps: [
    { command: { type: 'setLink', from: 3, to: 1, state: 'open', delayMs: 21 } },
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'shutdown', broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'committed',
        text: 'Broker 2 has stopped, and the link from broker 3 to broker 1 is slow. “a” is committed, but the high watermark of broker 3 is still 0.',
      },
    },
    { command: { type: 'crash', node: 1, keep: 0 } },
    {
      command: { type: 'start', node: 1 },
      beat: { label: 'power cut', text: 'Leader 1 crashes, loses its log and starts again.' },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'admitted',
        text: 'Broker 3 leads with high watermark 0, and lets the empty broker 1 into the ISR. For some milliseconds, until “a” arrives, a broker that lacks a committed record could be elected. Step back to see it.',
      },
      question: {
        ask: 'Broker 1 comes back without its log. Who leads then?',
        about: { of: 'leader' },
        choices: [
          { answer: 3 },
          { answer: 1, ifOnly: 'a leader that crashed kept its place in the ISR' },
        ],
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { isr: [1, 3], highWatermarks: { 1: 1, 3: 0 } } },
    { after: 'power cut', expect: { values: { 1: [] } } },
    { after: 'admitted', expect: { leader: 3, isr: [1, 3], values: { 1: ['a'] } } },
  ],
  breaks: [{ invariant: 'isrHoldsCommitted', at: 'admitted' }],
});
