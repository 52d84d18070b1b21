import type { FrameIndex } from '../../../core/ids';
import { common as t } from '../../ui/messages/common';
import type { QuestionInfo } from '../../../worker/protocol';
import type { Caption } from './layout/script';
import { answerLine } from '../present/stops';

/** The heading above a video caption: a note that the caption is ahead of the stage, the answer, or nothing. */
export function captionHeadingOf(
  words: Caption,
  frame: FrameIndex,
  questions: readonly QuestionInfo[],
): string {
  if (words.kind !== 'text') return '';
  if (frame < words.at) return t().endOfStepLabel;
  const answered = questions.find(({ answeredAt }) => answeredAt === words.at);
  return answered === undefined || words.letter === null ? '' : answerLine(answered);
}
