import type { StepInfo, QuestionInfo } from '#worker/protocol/index';
import type { VideoScript } from '../script';
import { IMPORTANCE } from '#engine/importance';

const step = (label: string, firstFrame: number, frame: number, text: string | null): StepInfo => ({
  label,
  mark: 'append',
  name: label,
  commandNumber: frame,
  firstFrame,
  frame,
  nowMs: frame * 100,
  text,
});

const QUESTION: QuestionInfo = {
  commandNumber: 4,
  askedAt: 3,
  answeredAt: 5,
  ask: 'Does it count?',
  choices: [
    { answer: 'no', label: 'no', feedback: null },
    { answer: 'yes', label: 'yes & at once', feedback: null },
  ],
  right: 1,
  about: { of: 'isr' },
  leadUp: null,
  corrects: null,
};

/**
 * A run of eight frames: a start, a step of frames 1 and 2 (a fault), a frame outside any step, a question that
 * frames 4 and 5 answer after 9 s of idle time, and two frames after the last step.
 */
export const SCRIPT: VideoScript = {
  scenario: {
    id: 'example',
    number: 'X.1',
    title: 'An example',
    summary: 'What a video does.',
  },
  modelTitle: 'Apache Kafka 4.4',
  frames: Array.from({ length: 8 }, (_, index) => ({
    index,
    commandNumber: index,
    nowMs: index * 100,
    kind: index === 7 ? ('ClockAdvanced' as const) : ('RecordsAppended' as const),
    importance: index === 7 ? IMPORTANCE.idle : IMPORTANCE.write,
    sentence: `Sentence of frame ${index}.`,
    error: null,
  })),
  durations: [0, 840, 800, 20, 1_060, 1_540, 140, 20],
  spans: [
    [],
    [
      { ms: 700, kind: 'travel', slowdownMax: 16 },
      { ms: 140, kind: 'change', slowdownMax: 4 },
    ],
    [{ ms: 800, kind: 'pause', slowdownMax: 0 }],
    [{ ms: 20, kind: 'pause', slowdownMax: 0 }],
    [
      { ms: 640, kind: 'wait', slowdownMax: 0 },
      { ms: 400, kind: 'countdown', slowdownMax: 4 },
      { ms: 20, kind: 'pause', slowdownMax: 0 },
    ],
    [
      { ms: 1_400, kind: 'travel', slowdownMax: 16 },
      { ms: 140, kind: 'change', slowdownMax: 4 },
    ],
    [{ ms: 140, kind: 'change', slowdownMax: 4 }],
    [{ ms: 20, kind: 'pause', slowdownMax: 0 }],
  ],
  steps: [
    step('start', 0, 0, 'Three brokers.'),
    { ...step('crash', 1, 2, 'Broker 2 crashes. '.repeat(12).trim()), eventAt: 1 },
    step('answer', 4, 5, 'It counts: 1 < 2.'),
  ],
  questions: [QUESTION],
  faults: [2],
};
