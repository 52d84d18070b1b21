import type { StepInfo, Mark, Overview } from '#worker/protocol/index';
import { IMPORTANCE, type Importance } from '#engine/importance';

const IMPORTANCE_OF: Partial<Record<Mark, Importance>> = {
  elected: IMPORTANCE.leadership,
  zoneFailed: IMPORTANCE.zone,
  isrShrank: IMPORTANCE.isr,
  isrGrew: IMPORTANCE.isr,
  crashed: IMPORTANCE.fault,
  refused: IMPORTANCE.failure,
  acknowledged: IMPORTANCE.acknowledgement,
  fetch: IMPORTANCE.replication,
  clock: IMPORTANCE.idle,
};

/** A frame with a mark, and the importance that such an event usually has. */
export function marked(mark: Mark, frame: number): Overview['marks'][number] {
  return { frame, mark, importance: IMPORTANCE_OF[mark] ?? IMPORTANCE.write };
}

const MARKS: readonly Mark[] = [
  'open',
  'append',
  'acknowledged',
  'isrShrank',
  'highWatermark',
  'refused',
  'fetch',
  'isrGrew',
  'elected',
  'isrShrank',
  'refused',
];

/** The chapter's experiment: two brokers, eleven frames. */
export const chapterOverview: Overview = {
  frames: 11,
  brokers: [1, 2],
  startMs: 0,
  pauses: [],
  crashes: [],
  shutdowns: [],
  unassigned: [],
  beliefs: [],
  isrBands: [
    { broker: 1, from: 0, to: 9 },
    { broker: 2, from: 0, to: 3 },
    { broker: 2, from: 7, to: 11 },
  ],
  leaderBands: [
    { broker: 1, leaderEpoch: 0, from: 0, to: 8 },
    { broker: 2, leaderEpoch: 1, from: 8, to: 11 },
  ],
  logEndOffset: [
    { frame: 0, value: 0 },
    { frame: 1, value: 1 },
  ],
  highWatermark: [
    { frame: 0, value: 0 },
    { frame: 4, value: 1 },
  ],
  gaps: [],
  marks: MARKS.map((mark, frame) => marked(mark, frame)),
};

/** Lesson steps at these frames, named in order. */
export function stepsAt(steps: Readonly<Record<string, number>>): readonly StepInfo[] {
  return Object.entries(steps).map(([label, frame], step) => ({
    label,
    mark: 'append',
    name: label,
    commandNumber: step,
    firstFrame: frame,
    frame,
    nowMs: 0,
    text: label,
  }));
}

/** The seven steps of the chapter's experiment. */
export const chapterSteps = stepsAt({
  start: 0,
  append: 2,
  shrink: 4,
  refuse: 5,
  recover: 7,
  promote: 9,
  fence: 10,
});
