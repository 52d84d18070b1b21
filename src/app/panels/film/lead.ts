import type { FrameIndex } from '../../../kernel/ids';
import { why as t } from '../../../texts/en/why';
import type { QuestionInfo } from '../../../worker/protocol';
import type { Words } from '../../geometry/film/script';
import { answerLine } from '../../state/present/stops';

/** The line above a film's words at a frame: that the picture has yet to reach them, the answer, or empty. */
export function leadOf(
  words: Words,
  frame: FrameIndex,
  questions: readonly QuestionInfo[],
): string {
  if (words.kind !== 'told') return '';
  if (frame < words.at) return t().byTheEndOf;
  const answered = questions.find(({ answeredAt }) => answeredAt === words.at);
  return answered === undefined || words.letter === null ? '' : answerLine(answered);
}
