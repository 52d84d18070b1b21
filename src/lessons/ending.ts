/** Changes to how a lesson ends. Each returns a new lesson. */
import type { CommandNumber } from '#core/ids';
import { without } from './edit';
import type { Challenge, Scenario } from './scenario';

function lastNarratedCommand({ steps }: Scenario): CommandNumber {
  return steps.findLastIndex(({ beat, question }) => (beat ?? question) !== undefined) + 1;
}

/** Whether commands are played after the last step. A lesson without steps has no last one. */
export function playsPastLastStep(lesson: Scenario): boolean {
  const last = lastNarratedCommand(lesson);
  return last > 0 && last < lesson.steps.length;
}

/** Moves the commands that follow the last step to `afterEnd`. */
export function endAtLastStep(lesson: Scenario): Scenario {
  if (!playsPastLastStep(lesson)) return lesson;
  const last = lastNarratedCommand(lesson);
  const { steps, afterEnd = [] } = lesson;
  const rest = steps.slice(last).map(({ command }) => command);
  return { ...lesson, steps: steps.slice(0, last), afterEnd: [...rest, ...afterEnd] };
}

/** Plays those commands again. The empty `afterEnd` records that the lesson is meant to end at its last step. */
export function withRestOfRun(lesson: Scenario): Scenario {
  const rest = (lesson.afterEnd ?? []).map((command) => ({ command }));
  return { ...lesson, steps: [...lesson.steps, ...rest], afterEnd: [] };
}

export function withTakeaway(lesson: Scenario, takeaway: string): Scenario {
  const conclusion = { related: [], ...lesson.conclusion, takeaway };
  const isEmpty =
    takeaway === '' && conclusion.challenge === undefined && conclusion.related.length === 0;
  return isEmpty ? without(lesson, 'conclusion') : { ...lesson, conclusion };
}

/** Null removes the challenge. The takeaway stays. */
export function withChallenge(lesson: Scenario, challenge: Challenge | null): Scenario {
  const old = lesson.conclusion ?? { takeaway: '', related: [] };
  const conclusion = challenge === null ? without(old, 'challenge') : { ...old, challenge };
  return withTakeaway({ ...lesson, conclusion }, old.takeaway);
}
