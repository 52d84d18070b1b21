/** An open question keeps the axis and the steps, and hides only what would answer it. */
import type { FrameIndex } from '#core/ids';
import type { Overview, QuestionInfo, StepInfo } from '#worker/protocol/index';
import t from '#texts/timeline';

type Open = readonly Pick<QuestionInfo, 'askedAt' | 'answeredAt' | 'about'>[];

/** What the bands show. A state lasts, so any later part of them can give it away. */
const IN_BANDS: readonly QuestionInfo['about']['of'][] = [
  'isr',
  'elr',
  'leader',
  'leaderEpoch',
  'partitionEpoch',
  'leaderCount',
  'underReplicatedPartitions',
  'underMinIsrPartitions',
  'offlinePartitions',
  'imbalancedPartitions',
];

/** The first frame whose bands are hidden, or Infinity. */
export function bandsHiddenFrom(open: Open): FrameIndex {
  return (open.find(({ about }) => IN_BANDS.includes(about.of))?.askedAt ?? Infinity) + 1;
}

export function marksWithoutAnswers(marks: Overview['marks'], open: Open): Overview['marks'] {
  return marks.filter(
    ({ frame }) => !open.some(({ askedAt, answeredAt }) => askedAt < frame && frame <= answeredAt),
  );
}

/** Any step after a question can be named after its answer, so those have only their numbers. */
export function stepsWithoutAnswers(
  steps: readonly StepInfo[],
  [first]: Open,
): readonly StepInfo[] {
  return steps.map((step, place) =>
    step.text !== null && step.frame > (first?.askedAt ?? Infinity)
      ? { ...step, name: t().stepNumber(place + 1) }
      : step,
  );
}
