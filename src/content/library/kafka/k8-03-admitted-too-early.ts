import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** KAFKA-7128. The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'admitted-too-early',
  number: 'K8.3',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal early ISR expansion (KAFKA-7128)',
  summary:
    'In seven commands, an empty broker joins the ISR because the new leader’s high watermark is out of date.',
  level: 'advanced',
  keywords: [
    'ISR expansion',
    'stale high watermark',
    'disk loss',
    'leader epoch start offset',
    'KAFKA-7128',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-7128' }],
  config: olderKafka('epochStartCheck'),
  opensAt: 'committed',
  start: {
    label: 'start',
    name: 'Without the KAFKA-7128 fix',
    text: 'In this run, a follower can join the ISR before reaching the leader epoch’s first offset. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.3.',
  },
  steps: [
    { command: { type: 'setLink', from: 3, to: 1, state: 'open', delayMs: 21 } },
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'shutdown', broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'The leader commits “a”, but broker 3’s high watermark is still 0. Broker 2 has shut down, and the link from broker 3 to the leader is slow.',
        subject: { topics: ['highWatermark'] },
      },
    },
    { command: { type: 'crash', node: 1, keep: 0 } },
    {
      command: { type: 'start', node: 1 },
      beat: {
        label: 'power cut',
        name: 'The leader loses its log',
        text: 'The leader, broker 1, crashes and restarts with an empty log.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'admitted',
        name: 'An empty broker joins',
        text: 'Broker 3 becomes the leader and adds the empty broker 1 to the ISR. Its high watermark is still 0. For a few milliseconds, a broker without the committed “a” could be elected.',
      },
      question: {
        ask: 'Broker 1 comes back with an empty log. Which broker becomes the leader?',
        about: { of: 'leader' },
        choices: [
          { answer: 3 },
          { answer: 1, ifOnly: 'a leader that crashed keeps its place in the ISR' },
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
