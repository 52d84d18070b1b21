/** The editor's requests. The text is stored whatever it says, and the lesson that plays is its last version without errors. */
import type { FrameIndex } from '#base/ids';
import { TITLE_LENGTH_MAX } from '#base/limits';
import { InputError } from '#base/input/input-error';
import { shortHash } from '#sim/core/short-hash';
import { insertionOf, type Addition } from '#documents/files/markdown/insertion';
import { isMarkdown, LINE_BREAK } from '#documents/files/markdown/is-markdown';
import type { Source } from '#documents/files/read-file';
import { isServedLessonId } from '#base/input/served-lesson';
import { LESSON_BYTES_MAX } from '#documents/lessons/lesson-limits';
import type { Scenario } from '#documents/lessons/scenario';
import { asUserLesson, isOwnLessonId } from '#documents/lessons/user-lesson';
import { commandLabel } from '#sim/models/index';
import t from '#texts/offers';
import rejections from '#texts/rejections';
import { tidyGuests } from '../lessons/guests';
import { addLesson, copyLesson } from '../lessons/requests';
import { emptyDocument, find, freeId, markdownOf } from '../lessons/stored';
import type {
  Added,
  EditedLesson,
  LoadedLesson,
  OfferKind,
  Offers,
  OfLesson,
  OfLine,
} from '../protocol/lessons';
import type { RunContext } from '../runs/run-context';
import type { StoredLesson } from '../storage/lesson-store';
import { notFound, Rejection } from '#analysis/validation/rejection';
import { offersOf, playingStep } from './offers';
import { reviewIn, trackOf } from './review';
import { editedOf, saveText } from './save';
import { vocabularyOf } from './vocabulary';
import { linesOfCommand } from './what-follows';

/** A lesson that has never been typed gets its text from the Markdown writer. */
export async function loadLesson(context: RunContext, { id }: OfLesson): Promise<LoadedLesson> {
  const stored = await context.scenarios.lessonStore.read(id);
  const text = stored?.source ?? (await markdownOf(context, id));
  const review = await reviewIn(context, id, { text });
  return await withText(context, await editedOf(context, id, review, typedOf(stored)), text);
}

/** If another tab has changed the lesson since `checksum`, that tab's version is kept as a copy, so that neither version is lost. If it has deleted the lesson, that is stored again, under `title` unless its text has one. */
export async function saveLesson(
  context: RunContext,
  { id, text, checksum, title }: OfLesson & { text: string; checksum: string; title?: string },
): Promise<EditedLesson & { hasCopied: boolean }> {
  if (!isOwnLessonId(id)) throw notFound('scenario', id);
  const store = context.scenarios.lessonStore;
  // Another tab may have deleted the lesson, which reading would forget.
  const known = store.cached(id);
  for (let hasCopied = false; ;) {
    const stored = await store.read(id);
    const last =
      stored?.lesson ?? known ?? (await standIn(id, title === undefined ? null : `${title}.md`));
    if (stored !== null && shortHash(typedOf(stored)) !== checksum) {
      const copy = await copyLesson(context, { id });
      if (!store.isStored(copy.id)) throw noRoomForCopy();
      hasCopied = true;
    }
    const saved = await saveText(context, last, { text }, stored?.text ?? '');
    if (saved !== null) return { ...saved, hasCopied };
  }
}

function noRoomForCopy(): Rejection {
  const sentence = t().noRoomForCopy;
  return new Rejection({ kind: 'input', field: null }, () => ({
    reason: sentence,
    sentence,
    advice: '',
  }));
}

/** Adds a file to the user's lessons. Unlike `addLesson`, this accepts Markdown with errors, for the editor to show. */
export async function openLessonFile(context: RunContext, { text, name }: Source) {
  try {
    return await addLesson(context, { text, name, keep: true });
  } catch (error) {
    const isMistake = error instanceof Rejection && error.of.kind === 'input';
    if (!isMistake || !isMarkdown(text, name) || new Blob([text]).size > LESSON_BYTES_MAX)
      throw error;
    const source = text.replace(LINE_BREAK, '\n');
    const stored = await context.scenarios.lessonStore.list();
    const { id } =
      stored.find((each) => isOwnLessonId(each.id) && each.source === source) ??
      (await saveText(context, await standIn(await freeId(context), name), { text: source }));
    const problems = [error.describe(rejections()).reason];
    return { type: 'lessonId', id, problems, notice: null } as const;
  }
}

/** Stores the newest version of a served file. The file on the disk is the original, so it replaces whatever is stored. */
export async function saveServedLesson(
  context: RunContext,
  { id, name, text: given }: OfLesson & { name: string; text: string },
): Promise<LoadedLesson> {
  if (!isServedLessonId(id)) throw notFound('scenario', id);
  const last = (await context.scenarios.find(id)) ?? (await standIn(id, name));
  const text = given.replace(LINE_BREAK, '\n');
  const saved = await saveText(context, last, { text, name });
  await tidyGuests(context, id);
  return await withText(context, saved, text);
}

/** What plays until a file has had a version without errors. */
async function standIn(id: string, fileName: string | null): Promise<Scenario> {
  const { lesson } = await emptyDocument();
  const title =
    fileName
      ?.replace(/\.\w+$/, '')
      .slice(0, TITLE_LENGTH_MAX)
      .trim() || lesson.title;
  return asUserLesson({ ...lesson, title, start: { ...lesson.start, text: t().hasNoRunYet } }, id);
}

/** What a button can add at a line, while the stage shows the frame `at`. */
export async function lessonOffers(
  context: RunContext,
  { id, line, kind, at }: OfLine & { kind: OfferKind; at: FrameIndex },
): Promise<Offers> {
  const review = await reviewIn(context, id, { text: await markdownOf(context, id) });
  const found =
    review.lesson === null ? t().correctFirst : await offersOf(kind, { ...review, line, at });
  return typeof found === 'string'
    ? { type: 'offers', offers: [], reason: found }
    : { type: 'offers', offers: found, reason: '' };
}

/** Where a text or a command goes if the cursor is in a line of the stored text. */
export async function lessonInsertion(
  context: RunContext,
  { id, line, added }: OfLine & { added: Added },
) {
  const text = await markdownOf(context, id);
  const addition = await additionOf(context, id, added);
  try {
    return { type: 'insertion', ...insertionOf(text, line, addition) } as const;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new Rejection({ kind: 'input', field: null }, () => {
      const sentence = t().correctFirst;
      return { reason: sentence, sentence, advice: '' };
    });
  }
}

async function additionOf(context: RunContext, id: string, added: Added): Promise<Addition> {
  if ('include' in added) return { into: 'next', text: playingStep(added.name, added) };
  if (!('command' in added)) return added;
  const track = await trackOf(context, await find(context, id));
  return { into: 'run', name: commandLabel(added.command), ...linesOfCommand(track, added) };
}

/** What a checksum is made of. The replay that follows a save does not change it. */
function typedOf(stored: StoredLesson | null): string {
  return stored?.source ?? stored?.text ?? '';
}

async function withText(context: RunContext, edited: EditedLesson, text: string) {
  return { ...edited, text, vocabulary: vocabularyOf((await find(context, edited.id)).modelId) };
}
