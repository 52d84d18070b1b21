import type { FrameIndex, StepNumber } from '#core/ids';
import { forkAt } from '#engine/fork';
import type { TrackHandle } from '#engine/track-handle';
import { awaitedRecord, type AwaitedRecord } from '#lessons/awaited-record';
import { stepOfLabel } from '#lessons/check';
import type { Cut } from '#lessons/edit';
import { labelOf, rightChoiceOf } from '#lessons/grading';
import { probeStep } from '#lessons/probe';
import { problemsOf, type Replay } from '#lessons/problems';
import { proposeAnswers } from '#lessons/propose-choices';
import type { Probe, ProbeValue, Scenario } from '#lessons/scenario';
import type { LessonReview } from '../protocol/lessons';
import { labelOf as labelOfMilestone } from '../scenarios/milestone-label';
import { hasWrongSolution } from '../scenarios/solution';

export function replayOf(track: TrackHandle): Replay {
  // A lesson declares an invariant once, in however many partitions it breaks.
  const firsts = track.breaks.filter(
    (each, _, all) => each === all.find(({ invariant }) => invariant === each.invariant),
  );
  return {
    framesOf: (step) => framesOf(track, step),
    hasWrongSolution: (lesson) => hasWrongSolution(lesson, track),
    violations: firsts.map(({ invariant, frame }) => ({
      invariant,
      step: track.stepOf(frame),
    })),
  };
}

/** What the model says about a lesson. `track` is the lesson's run. */
export function reviewOf(lesson: Scenario, track: TrackHandle): LessonReview {
  const [startMs = 0] = track.rows.nowMs;
  const questions = [undefined, ...lesson.steps.map(({ question }) => question)];
  return {
    steps: questions.map((question, step) => {
      const frame = track.lastFrameOf(step);
      return {
        frame,
        endMs: (track.rows.nowMs[frame] ?? startMs) - startMs,
        choices: question?.choices.map(({ answer }) => labelOf(question.about, answer)) ?? [],
        right: question === undefined ? -1 : rightChoiceOf(lesson, question, framesOf(track, step)),
      };
    }),
    goal: lesson.conclusion?.challenge?.goal.map(labelOfMilestone) ?? [],
    problems: problemsOf(lesson, replayOf(track)),
  };
}

/** The first moment at or after a frame at which a step can end. */
export function cutAt(track: TrackHandle, frame: FrameIndex): Cut {
  const fork = forkAt(track, frame);
  const { step } = fork;
  const first = fork.track.commands[step - 1];
  const last = track.lastFrameOf(step);
  const { nowMs } = track.rows;
  // The step's last frame only says where the clock stopped.
  const isAtEnd = fork.frame + 1 === last && nowMs[fork.frame] === nowMs[last];
  if (fork.track === track || isAtEnd || first?.type !== 'advanceClock') {
    return { step, inside: null };
  }
  const { ms, stopAfter } = first;
  return { step, inside: stopAfter === undefined ? { ms } : { ms, stopAfter } };
}

/** The right answer to a question that is asked before a step, then plausible wrong ones. */
export function answersAt(
  lesson: Scenario,
  track: TrackHandle,
  { step, about, most }: { step: StepNumber; about: Probe; most?: number },
): readonly ProbeValue[] {
  const valueAfter = (of: StepNumber) => probeStep(about, framesOf(track, of), stepOfLabel(lesson));
  return proposeAnswers(
    about,
    {
      before: valueAfter(step - 1),
      after: valueAfter(step),
      brokers: track.config.brokers,
    },
    most,
  );
}

/** The write whose response a question before a step can ask about. */
export function awaitedAt(track: TrackHandle, step: StepNumber): AwaitedRecord | null {
  if (step < 1 || step > track.commands.length) return null;
  return awaitedRecord(track.frame(track.lastFrameOf(step - 1)), framesOf(track, step));
}

function framesOf(track: TrackHandle, step: StepNumber) {
  return track.frames({ from: track.stepStarts[step] ?? 0, to: track.lastFrameOf(step) + 1 });
}
