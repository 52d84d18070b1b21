import { isEqual } from 'es-toolkit';
import { InputError } from '#base/input/input-error';
import { markdownFile } from '#documents/files/lesson-file';
import { readMarkdown } from '#documents/files/markdown/read';
import type { Scenario } from '#documents/lessons/scenario';
import { asUserLesson } from '#documents/lessons/user-lesson';
import { lessonIn } from './file-problems';
import { replayLesson } from './replay-lesson';

/** What today's reader makes of a stored text. If it finds an error, the stored lesson is the last version that worked. */
export async function readAgain(stored: Scenario, source: string, base: string | undefined) {
  try {
    const file = markdownFile(readMarkdown({ text: source, name: `${stored.title}.md` }, base));
    const isSame = isEqual(
      { ...asUserLesson(file.lesson, stored.id), breaks: stored.breaks },
      stored,
    );
    return isSame
      ? stored
      : asUserLesson(lessonIn(file, await replayLesson(file.lesson)), stored.id);
  } catch (error) {
    if (error instanceof InputError) return stored;
    throw error;
  }
}
