/** The cues of the steps and questions of one run. */
import { isFigureLesson } from '#content/essay/figure-lessons';
import type { FrameIndex } from '#core/ids';
import t from '#texts/present';
import type { RunInfo } from '#worker/protocol/index';
import type { QuestionCue, StepCue, Way } from './cue';
import { legsOf } from './legs';
import type { Stop } from './stops';

/** How long the caption of an omitted step stays before a question takes its place. */
const BEFORE_QUESTION_MS = 3_000;
/** The longest movement in a run whose steps no author has paced. */
const UNPACED_MS = 5_000;

/** The way from one frame to a later one. The steps in between are fast-forwarded, as far as the frame `playsFrom`. */
export function wayIn(
  run: RunInfo,
  from: FrameIndex,
  frame: FrameIndex,
  { asks = false, playsFrom = frame } = {},
): Way {
  if (from >= frame) return { from: frame, frame, legs: [] };
  const steps = run.steps.map((step) => step.frame);
  const isPaced =
    run.kind !== 'whatIf' && run.kind !== 'tryIt' && !isFigureLesson(run.scenarioId ?? '');
  const legs = legsOf(
    steps.filter((step) => from < step && step < frame && step <= playsFrom),
    {
      frame,
      leastMs: asks && steps.includes(frame) ? BEFORE_QUESTION_MS : 0,
      mostMs: isPaced ? Infinity : UNPACED_MS,
    },
  );
  return { from, frame, legs };
}

/** `from` is the frame that the audience has seen last. */
export function cueOfStop(run: RunInfo, stop: Stop, from: FrameIndex): StepCue | QuestionCue {
  const { frame, step, asks, answers } = stop;
  const way = wayIn(run, from, frame, { asks: asks !== null });
  if (asks !== null) return { kind: 'question', name: t().question, run, ...way, question: asks };
  return {
    kind: 'step',
    name: step?.name ?? t().answer,
    run,
    ...way,
    text: step?.text ?? null,
    blocks: step?.blocks ?? [],
    answers,
  };
}
