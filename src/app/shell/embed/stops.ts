import type { QuestionInfo, StepInfo } from '#worker/protocol/index';

/** The frames that Back and Next go to, in order: the start, the steps and the questions that are asked. */
export function stopsOf(
  steps: readonly Pick<StepInfo, 'frame'>[],
  questions: readonly Pick<QuestionInfo, 'askedAt'>[],
): readonly number[] {
  const frames = [
    0,
    ...steps.map(({ frame }) => frame),
    ...questions.map(({ askedAt }) => askedAt),
  ];
  return [...new Set(frames)].toSorted((one, other) => one - other);
}

/** The number, from 1, of the stop that a position is at or on the way to. Frames after the last stop belong to it. */
export function stopNumber(stops: readonly number[], position: number): number {
  const index = stops.findIndex((frame) => frame >= position);
  return index === -1 ? stops.length : index + 1;
}
