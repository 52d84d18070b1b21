import type { FrameIndex } from '#core/ids';
import type { RunInfo, StepInfo } from '#worker/protocol/index';

export interface HandoutFigure {
  readonly frame: FrameIndex;
  /** Null for a frame that its own sentence describes. */
  readonly step: StepInfo | null;
}

/** The steps that an author wrote, then the `notable` frames of the part of the run that nobody has narrated. */
export function handoutFigures(
  { isOwn, beats, questions }: Pick<RunInfo, 'isOwn' | 'beats' | 'questions'>,
  notable: readonly FrameIndex[],
): readonly HandoutFigure[] {
  const isAuthored = ({ text, frame }: StepInfo): boolean =>
    !isOwn || text !== null || questions.some(({ answeredAt }) => answeredAt === frame);
  const steps = beats.filter(isAuthored).map((step) => ({ frame: step.frame, step }));
  if (!isOwn && steps.length > 1) return steps;
  const narratedTo = steps.at(-1)?.frame ?? -1;
  return [
    ...steps,
    ...notable.filter((frame) => frame > narratedTo).map((frame) => ({ frame, step: null })),
  ];
}
