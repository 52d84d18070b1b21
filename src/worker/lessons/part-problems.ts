/** What is wrong with a document's replays and includes. Such a step is left out when the document plays. */
import type { TrackHandle } from '#sim/engine/track-handle';
import { likelyName } from '#documents/files/names';
import { series } from '#base/i18n/words';
import { readTryPosition } from '#base/input/try-position';
import { lessonStepsOf } from '#documents/lessons/check';
import { indexOfStep } from '#documents/lessons/find-step';
import { localizeScenario } from '#documents/lessons/localize';
import type { LessonStep, Scenario } from '#documents/lessons/scenario';
import t from '#texts/own-lessons';
import rejections from '#texts/rejections';
import type { Scenarios } from './scenarios';
import { Rejection } from '#analysis/validation/rejection';
import { changesFor } from '#analysis/vary/named-settings';
import { withSettings } from '#analysis/vary/settings';

interface PartProblem {
  readonly field: string;
  readonly sentence: string;
}

export type ScenarioFinder = Pick<Scenarios, 'ids' | 'find'>;

export async function partProblems(
  lesson: Scenario,
  track: TrackHandle,
  scenarios: ScenarioFinder,
): Promise<readonly PartProblem[]> {
  const problems: PartProblem[] = [];
  for (const { commandNumber, step } of lessonStepsOf(lesson)) {
    const path = commandNumber === 0 ? 'start' : `steps[${commandNumber - 1}].beat`;
    const { replay, include } = step;
    const sentence =
      (replay && replayProblem(track.upTo(commandNumber), replay)) ??
      (include && (await includeProblem(include, step.text !== '', lesson, scenarios)));
    if (sentence) problems.push({ field: `${path}.${replay ? 'replay' : 'include'}`, sentence });
  }
  return problems;
}

export function replayProblem(track: TrackHandle, settings: Readonly<Record<string, string>>) {
  try {
    withSettings(track, changesFor(track, settings));
    return null;
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
    return error.describe(rejections()).reason;
  }
}

async function includeProblem(
  { scenario: id, from, to }: NonNullable<LessonStep['include']>,
  isRetold: boolean,
  { lessons = [] }: Scenario,
  scenarios: ScenarioFinder,
): Promise<string | null> {
  const included = lessons.find((each) => each.id === id) ?? (await scenarios.find(id));
  if (included === null) {
    const likely = likelyName(id, [...scenarios.ids, ...lessons.map((each) => each.id)]);
    return likely === undefined ? t().includesUnknown(id) : t().includesMisspelled(id, likely);
  }
  if (included.tryIt !== undefined && readTryPosition(to ?? null) !== null) return null;
  const localized = localizeScenario(included);
  const steps = lessonStepsOf(included).map(({ step }) => localized.step(step));
  const [first, last] = [from ?? steps[0]?.label, to ?? steps.at(-1)?.label].map((given = '') =>
    indexOfStep(steps, given),
  );
  const labels = series(steps.map(({ label }) => label));
  if (first === -1 || last === -1)
    return t().includesUnknownStep((first === -1 ? from : to) ?? '', labels);
  if ((first ?? 0) > (last ?? 0)) return t().includesBackwards(labels);
  const played = isRetold ? [] : steps.slice(first, (last ?? 0) + 1);
  const nested = played.find(({ include, replay }) => include ?? replay);
  return nested === undefined ? null : t().includesNested(nested.name);
}
