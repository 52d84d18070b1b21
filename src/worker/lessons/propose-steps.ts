/**
 * Proposes the steps of a lesson for the part of its run that has none.
 *
 * 1. Candidates are the faults and all that matters more, the first failure after each of the user's actions, and the
 *    main event of an action that led to nothing so important.
 * 2. Those of one command and one instant become one step. So do those of one kind in quick succession, as when a broker
 *    rejoins the ISRs of several partitions.
 * 3. If there are too many, the last stays, then the user's faults and repairs with the first event of each kind.
 */
import type { FrameIndex, StepNumber } from '../../core/ids';
import { IMPORTANCE, mostImportant } from '../../engine/importance';
import type { Mark } from '../../engine/mark';
import type { Stretch } from '../../engine/stretch';
import type { TrackHandle } from '../../engine/track-handle';
import { lessonStepsOf } from '../../lessons/check';
import { freeLabel, isWait, splitAt, withBeat } from '../../lessons/edit';
import { endAtLastStep } from '../../lessons/ending';
import { LESSON_COMMANDS_MAX, PROPOSED_STEPS_MAX } from '../../lessons/lesson-limits';
import { breaksOf } from '../../lessons/problems';
import type { Scenario } from '../../lessons/scenario';
import { ownLessons as t } from '../messages/own-lessons';
import { withProgress } from '../tasks/long-task';
import { replayLesson } from './replay-lesson';
import { cutAt, replayOf } from './review';
import { wordsFor } from './step-words';

const SUCCESSION_MS = 1_000;

/** `track` is the lesson's run. The result ends at its last step. */
export async function withProposedSteps(plain: Scenario, track: TrackHandle): Promise<Scenario> {
  const narrated = lessonStepsOf(plain).at(-1)?.step ?? 0;
  const room = Math.min(PROPOSED_STEPS_MAX, LESSON_COMMANDS_MAX - plain.steps.length);
  const moments = chosen(track, momentsOf(track, candidatesAfter(track, narrated)), room);
  const split = await withProgress(splitting(plain, track, moments), t().proposingSteps);
  // A step can end a few frames after its event, so the words come from the run as it is played.
  const played = await replayLesson(split.lesson);
  let { lesson } = split;
  for (const { step, from } of split.steps) {
    const words = wordsFor(played, { from, to: played.lastFrameOf(step) + 1 });
    lesson = withBeat(lesson, step, { label: freeLabel(lesson), ...words });
  }
  lesson = endAtLastStep(lesson);
  return { ...lesson, breaks: breaksOf(lesson, replayOf(played.upTo(lesson.steps.length))) };
}

function isAction({ commands }: TrackHandle, step: StepNumber): boolean {
  const command = commands[step - 1];
  return command !== undefined && !isWait(command);
}

function candidatesAfter(track: TrackHandle, narrated: StepNumber): readonly FrameIndex[] {
  const { importances } = track.rows;
  const starts = track.stepStarts.filter(
    (_, step) => step === narrated + 1 || (step > narrated && isAction(track, step)),
  );
  return starts.flatMap((from, index) => {
    const to = starts[index + 1] ?? track.frameCount;
    const own = importances.slice(from, to);
    const failure = own.indexOf(IMPORTANCE.failure);
    const notable = own.flatMap((importance, at) =>
      importance >= IMPORTANCE.fault || at === failure ? from + at : [],
    );
    if (notable.length > 0) return notable;
    if (!isAction(track, track.stepOf(from))) return starts.length === 1 ? to - 1 : [];
    // Of equals, the first is the action's own, and later ones are the clients' traffic.
    const main = importances[mostImportant(importances, { from, to }) ?? from];
    return from + own.indexOf(main ?? IMPORTANCE.idle);
  });
}

function momentsOf(track: TrackHandle, frames: readonly FrameIndex[]): readonly Stretch[] {
  const { nowMs, marks } = track.rows;
  const moments: { from: FrameIndex; to: FrameIndex }[] = [];
  const continues = ({ from, to }: Stretch, frame: FrameIndex): boolean =>
    track.stepOf(from) === track.stepOf(frame) &&
    (nowMs[frame] === nowMs[to - 1] ||
      (marks[frame] === marks[from] && (nowMs[frame] ?? 0) - (nowMs[from] ?? 0) <= SUCCESSION_MS));
  for (const frame of frames) {
    const last = moments.at(-1);
    if (last !== undefined && continues(last, frame)) last.to = frame + 1;
    else moments.push({ from: frame, to: frame + 1 });
  }
  return moments;
}

function chosen(track: TrackHandle, moments: readonly Stretch[], most: number): readonly Stretch[] {
  const { importances, marks } = track.rows;
  const seen = new Map<Mark | undefined, number>();
  const ranked = moments.map((moment) => {
    const main = mostImportant(importances, moment) ?? moment.from;
    const importance = importances[main] ?? IMPORTANCE.idle;
    const repeats = seen.get(marks[main]) ?? 0;
    seen.set(marks[main], repeats + 1);
    const isCause = importance >= IMPORTANCE.fault && isAction(track, track.stepOf(main));
    return { moment, importance, rank: moment === moments.at(-1) ? -1 : isCause ? 0 : repeats };
  });
  return ranked
    .sort((one, other) => one.rank - other.rank || other.importance - one.importance)
    .slice(0, most)
    .map(({ moment }) => moment)
    .sort((one, other) => one.from - other.from);
}

/** Makes a command end at each moment. Returns those commands, each with the first frame of its moment. */
function* splitting(plain: Scenario, track: TrackHandle, moments: readonly Stretch[]) {
  let lesson = plain;
  let steps: readonly { step: StepNumber; from: FrameIndex }[] = [];
  // From the end, so that the earlier cuts stay valid.
  for (const { from, to } of moments.toReversed()) {
    yield steps.length / moments.length;
    const cut = cutAt(track, to - 1);
    lesson = splitAt(lesson, cut);
    // A split adds a command, and the frame at which its clock stops.
    const added = cut.inside === null ? 0 : 1;
    const later = steps.map((one) => ({ step: one.step + added, from: one.from + added }));
    steps = [{ step: cut.step, from }, ...later.filter(({ step }) => step > cut.step)];
  }
  return { lesson, steps };
}
