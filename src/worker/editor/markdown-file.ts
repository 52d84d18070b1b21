/** A lesson as a Markdown file that means the same in any browser. */
import { fileNameOf } from '#base/i18n/file-name';
import { InputError } from '#base/input/input-error';
import { documentLines } from '#documents/files/markdown/document-lines';
import { Findings } from '#documents/files/markdown/findings';
import { withHeadField, withTitle } from '#documents/files/markdown/head-field';
import { readPlays } from '#documents/files/markdown/plays';
import { outlineOf } from '#documents/files/markdown/sections';
import { carriedBlock } from '#documents/files/markdown/write';
import { fenced } from '#documents/files/markdown/write-shown';
import { without } from '#documents/lessons/edit';
import type { Scenario } from '#documents/lessons/scenario';
import { isUserLessonId } from '#documents/lessons/user-lesson';
import { find, markdownOf } from '../lessons/stored';
import type { TextFile } from '../protocol';
import type { OfLesson } from '../protocol/lessons';
import type { RunContext } from '../runs/run-context';
import { reviewIn } from './review';

/** The text as it was typed, which may have mistakes, followed by the user's lessons that it includes. */
export async function exportMarkdown(context: RunContext, { id }: OfLesson): Promise<TextFile> {
  const { title } = await find(context, id);
  let text = await withBase(context, id, await markdownOf(context, id));
  for (const other of await context.scenarios.loadAll(idsIncludedIn(text)))
    text = `${text.trimEnd()}\n\n${await blockOf(context, other)}\n`;
  return { type: 'file', name: fileNameOf(title, 'md'), text };
}

async function withBase(context: RunContext, id: string, text: string): Promise<string> {
  const base = (await context.scenarios.lessonStore.read(id))?.base;
  return base === undefined ? text : withHeadField(text, 'base', base, { keepsOld: true });
}

/** A text with an error is carried as it is, because its last version without one may hold words that were removed since. */
async function blockOf(context: RunContext, lesson: Scenario): Promise<string> {
  const { id, title } = lesson;
  const text = (await context.scenarios.lessonStore.read(id))?.source ?? null;
  const current = text === null ? lesson : (await reviewIn(context, id, { text })).lesson;
  if (current !== null) return carriedBlock(without(current, 'lessons'));
  const typed = withTitle(await withBase(context, id, text ?? ''), title);
  return fenced(`lesson ${id}`, typed.trimEnd().split('\n'));
}

/** The ids of the user's lessons that a text includes and does not carry, as far as it can be read. */
function idsIncludedIn(text: string): readonly string[] {
  const readable = <Part>(read: () => readonly Part[]): readonly Part[] => {
    try {
      return read();
    } catch (error) {
      if (error instanceof InputError) return [];
      throw error;
    }
  };
  return readable(() => {
    const { sections, carried } = outlineOf(documentLines(text).lines, new Findings());
    const carriedIds = carried.map(({ info }) => info.replace(/^\S+ */, '').toLowerCase());
    const ids = sections.flatMap(({ plays }) =>
      readable(() =>
        plays === undefined ? [] : [readPlays(plays, carriedIds).include?.scenario ?? ''],
      ),
    );
    return [...new Set(ids)].filter((id) => isUserLessonId(id) && !carriedIds.includes(id));
  });
}
