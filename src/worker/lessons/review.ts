import type { FrameIndex, CommandNumber } from '#core/ids';
import { forkAt } from '#engine/fork';
import type { TrackHandle } from '#engine/track-handle';
import { awaitedRecord, type AwaitedRecord } from '#lessons/awaited-record';
import { commandNumberOfLabel } from '#lessons/check';
import type { Cut } from '#lessons/edit';
import { labelOf, rightChoiceOf } from '#lessons/grading';
import { probeCommand } from '#lessons/probe';
import { problemsOf, type Replay } from '#lessons/problems';
import { proposeAnswers } from '#lessons/propose-choices';
import type { Probe, ProbeValue, Scenario } from '#lessons/scenario';
import type { LessonReview } from '../protocol/lessons';
import { labelOf as labelOfMilestone } from '../scenarios/milestone-label';
import { framesOfCommand, questionsIn } from '../scenarios/questions';
import { hasWrongSolution } from '../scenarios/solution';

export function replayOf(track: TrackHandle): Replay {
  // Only each invariant's first violation is kept, because a lesson declares an invariant once for all partitions.
  const firsts = track.breaks.filter(
    (each, _, all) => each === all.find(({ invariant }) => invariant === each.invariant),
  );
  return {
    framesOf: (commandNumber) => framesOfCommand(track, commandNumber),
    hasWrongSolution: (lesson) => hasWrongSolution(lesson, track),
    violations: firsts.map(({ invariant, frame }) => ({
      invariant,
      commandNumber: track.commandNumberOf(frame),
    })),
  };
}

/** The editor's review of a lesson: the frame of each command, the right answers, and any problems. `track` is the lesson's run. */
export function reviewOf(lesson: Scenario, track: TrackHandle): LessonReview {
  const [startMs = 0] = track.rows.nowMs;
  const questions = questionsIn(lesson, track, lesson.steps.length);
  return {
    commands: [lesson.start, ...lesson.steps].map((_, commandNumber) => {
      const { question, answeredBy = commandNumber } =
        questions.find((each) => each.commandNumber === commandNumber) ?? {};
      const frame = track.lastFrameOf(commandNumber);
      return {
        frame,
        endMs: (track.rows.nowMs[frame] ?? startMs) - startMs,
        choices: question?.choices.map(({ answer }) => labelOf(question.about, answer)) ?? [],
        right:
          question === undefined
            ? -1
            : rightChoiceOf(lesson, question, framesOfCommand(track, answeredBy)),
      };
    }),
    goal: lesson.conclusion?.challenge?.goal.map(labelOfMilestone) ?? [],
    problems: problemsOf(lesson, replayOf(track)),
  };
}

/** The first moment at or after a frame at which a step can end. */
export function cutAt(track: TrackHandle, frame: FrameIndex): Cut {
  const fork = forkAt(track, frame);
  const { commandNumber } = fork;
  const first = fork.track.commands[commandNumber - 1];
  const last = track.lastFrameOf(commandNumber);
  const { nowMs } = track.rows;
  // The command's last frame only records where the clock stopped, so the frame just before it counts as the end too.
  const isAtEnd = fork.frame + 1 === last && nowMs[fork.frame] === nowMs[last];
  if (fork.track === track || isAtEnd || first?.type !== 'advanceClock') {
    return { commandNumber, inside: null };
  }
  const { ms, stopAfter } = first;
  return { commandNumber, inside: stopAfter === undefined ? { ms } : { ms, stopAfter } };
}

/** The right answer to a question that is asked before a command, then plausible wrong ones. */
export function answersAt(
  lesson: Scenario,
  track: TrackHandle,
  { commandNumber, about, most }: { commandNumber: CommandNumber; about: Probe; most?: number },
): readonly ProbeValue[] {
  const valueAfter = (of: CommandNumber) =>
    probeCommand(about, framesOfCommand(track, of), commandNumberOfLabel(lesson));
  return proposeAnswers(
    about,
    {
      before: valueAfter(commandNumber - 1),
      after: valueAfter(commandNumber),
      brokers: track.config.brokers,
    },
    most,
  );
}

/** The write whose response a question before a command can ask about: a waiting one, or else the first that the command sends. */
export function awaitedAt(track: TrackHandle, commandNumber: CommandNumber): AwaitedRecord | null {
  if (commandNumber < 1 || commandNumber > track.commands.length) return null;
  return awaitedRecord(
    track.frame(track.lastFrameOf(commandNumber - 1)),
    framesOfCommand(track, commandNumber),
  );
}
