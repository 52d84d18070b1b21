// A question must agree with the stage at the moment it is asked. Its answer must not be the value that is already
// shown, unless the point is that nothing changes (predictions.test.ts lists those). Advancing the clock by 1 ms
// between a step and a question gives the step's caption a stop of its own.

import { defineScenario } from '#lessons/scenario';

/**
 * To add a scenario, copy this file to library/MODEL/POSITION-NAME.ts. The position orders the list, and the name is
 * its id. Name the recorded run that it is based on in this comment. Then run the tests, review the golden file that
 * they write, and commit it.
 */
export const scenario = defineScenario({
  id: 'template',
  number: '0.0',
  chapter: 'Templates',
  title: 'Template',
  summary: 'Say in one line what the scenario shows.',
  level: 'beginner',
  keywords: ['a symptom', 'AN_ERROR_NAME', 'a.config.key'],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 1,
    replicaLagMaxOffsets: 10_000,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'append',
  start: {
    label: 'start',
    name: 'Two empty replicas',
    text: 'The first sentence is the headline, with at most 16 words. Up to 30 words of explanation can follow.',
  },
  steps: [
    {
      command: { type: 'produce', acks: '1', values: ['a'] },
      beat: {
        label: 'append',
        name: 'The leader appends “a”',
        text: 'A label appears in URLs and has at most twelve characters.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'fetch',
        name: 'Broker 2 fetches “a”',
        text: 'A command without a caption still runs, but it is not listed as a step.',
      },
      question: {
        ask: 'What is the high watermark after broker 2 fetches?',
        about: { of: 'highWatermark' },
        choices: [{ answer: 1 }, { answer: 0, ifOnly: 'broker 2 has fetched nothing' }],
      },
    },
  ],
  checks: [{ after: 'fetch', expect: { highWatermark: 1, isr: [1, 2] } }],
  breaks: [],
});
