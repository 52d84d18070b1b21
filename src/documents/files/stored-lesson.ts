/** How a user's lesson is stored. One that was written as text has that text, and beside it the last version without mistakes. */
import * as v from 'valibot';
import { validateText } from '#base/input/validate';
import type { Scenario } from '#documents/lessons/scenario';
import { upgradeDocument } from '#documents/migrations/document';
import { readWith } from './read-file';
import { KINDS } from './kinds';

const FORMAT = 'isrscope-document/2';

const document = v.strictObject({
  format: v.picklist(['isrscope-document/1', FORMAT]),
  source: v.string(),
  lessonText: v.string(),
  base: v.exactOptional(v.string()),
  needsReading: v.exactOptional(v.literal(true)),
});

export interface StoredParts {
  /** The Markdown as it was typed; null if the lesson has never been Markdown in this browser. */
  readonly source: string | null;
  /** The lesson that plays, as a JSON file. */
  readonly lessonText: string;
  /** The base that the Markdown has if it names none. Absent for today's. */
  readonly base?: string | undefined;
  /** Set if an earlier reader made `lessonText`, which may therefore show what the Markdown keeps private. */
  readonly needsReading?: true;
}

export function storedText({ source, lessonText, base, needsReading }: StoredParts): string {
  if (source === null) return lessonText;
  return JSON.stringify({ format: FORMAT, source, lessonText, base, needsReading });
}

/** Throws InputError. */
export function storedParts(text: string): StoredParts {
  if (!text.startsWith('{"format":"isrscope-document/')) return { source: null, lessonText: text };
  const { format, ...parts } = validateText(document, text, '');
  return format === FORMAT ? parts : { ...parts, ...upgradeDocument(parts.source) };
}

/** The limit on a file's size does not apply, because what is stored must open. Throws InputError. */
export function lessonOfParts({ lessonText }: StoredParts): Scenario {
  return readWith('lesson', KINDS.lesson.read, { text: lessonText, name: null }, Infinity);
}
