import type { TrackHandle } from '#engine/track-handle';
import { positionOfField } from '#files/json';
import { oneLine } from '#i18n/user-text';
import { problemsOf } from '#lessons/problems';
import type { Scenario } from '#lessons/scenario';
import { ownLessons as t } from '../messages/own-lessons';
import { replayOf } from './review';

/** The problems of a lesson that opens, such as a failed expectation. Each sentence names the file and its line. */
export function fileProblems(
  lesson: Scenario,
  track: TrackHandle,
  { text, label }: { readonly text: string; readonly label: string },
): readonly string[] {
  return problemsOf(lesson, replayOf(track)).map(({ field, sentence }) => {
    const position = positionOfField(text, field);
    return oneLine(
      position === null
        ? t().problemInField(label, field, sentence)
        : t().problemAtLine(label, position.line, sentence),
    );
  });
}
