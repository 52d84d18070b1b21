import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/** KAFKA-18991. The cluster and commands come from a minimized random walk; see found-by-walks.test.ts. */
export const scenario = defineScenario({
  id: 'former-leaders-answer',
  number: 'K8.9',
  chapter: 'Counterexamples found by random testing',
  title: 'Minimal truncation by a stale fetch response',
  summary:
    'In eight commands, two leaders pause in turn. When they resume, followers still act on their outdated fetch responses.',
  level: 'advanced',
  keywords: [
    'stale fetch response',
    'log truncation',
    'zombie leader',
    'GC pause',
    'KAFKA-18991',
    'KAFKA-18723',
    'random testing',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-18991' }],
  config: olderKafka('staleFetchGuard'),
  opensAt: 'first pause',
  start: {
    label: 'start',
    name: 'Without the KAFKA-18991 fix',
    text: 'In this run, a follower accepts fetch responses from an earlier leader epoch. Everything else works as in Kafka 4.4. This is the shortest failure that random testing found for the rule in scenario K7.9.',
  },
  steps: [
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'first pause',
        name: 'Broker 1 pauses',
        text: 'Broker 1 pauses before it can process “a”. Broker 2 becomes the leader in epoch 1.',
      },
    },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'second pause',
        name: 'A stale response is accepted',
        text: 'Broker 3 accepts “a” from broker 1, which is no longer the leader. Broker 1 resumed and responded to an old fetch while broker 2 was paused. Broker 3 then became the leader in epoch 2 and committed “a”.',
      },
      question: {
        ask: 'Broker 2 is paused. Broker 1 resumes, appends “a” and responds to the fetch that broker 3 sent in epoch 0. What will broker 3’s log end offset be?',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 1 },
          { answer: 0, ifOnly: 'a follower ignores responses from an earlier leader epoch' },
        ],
      },
    },
    { command: { type: 'resume', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'cut',
        name: 'Broker 1 truncates “a”',
        text: 'A stale response from broker 2 makes broker 1 truncate the committed record “a”. Broker 1 stays in the ISR without the record until its next fetch.',
      },
    },
  ],
  checks: [
    { after: 'first pause', expect: { leader: 2, leaderEpoch: 1 } },
    { after: 'second pause', expect: { leader: 3, isr: [1, 3], highWatermark: 1 } },
    { after: 'cut', expect: { isr: [1, 2, 3], values: { 1: ['a'] } } },
  ],
  breaks: [{ invariant: 'isrHoldsCommitted', at: 'cut' }],
});
