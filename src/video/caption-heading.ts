import type { QuestionInfo } from '#worker/protocol/index';
import type { Caption } from './layout/script';
import { answerLine } from '#cues/stops';

/** The heading above a video caption: the answer to a question, or nothing. */
export function captionHeadingOf(
  words: Caption,
  questions: readonly QuestionInfo[],
): string | null {
  if (words.kind === 'press') return words.lead;
  if (words.kind !== 'text') return '';
  const answered = questions.find(({ answeredAt }) => answeredAt === words.at);
  if (answered !== undefined && words.letter !== null) {
    // A question that no step answers has its right choice as the caption.
    return words.text === answered.choices[answered.right]?.label
      ? answered.ask
      : answerLine(answered);
  }
  return '';
}
