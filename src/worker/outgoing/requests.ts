/** The one way out of the browser for a user's lesson. Every link, embed and export asks here first. */
import { isEqual } from 'es-toolkit';
import { loaded, Rejection } from '#analysis/validation/rejection';
import { fileNameOf } from '#base/i18n/file-name';
import { isShareCode } from '#base/input/share-code';
import { writeLesson } from '#documents/files/lesson-format';
import { outgoingLesson, type Sending } from '#documents/files/outgoing';
import type { Scenario } from '#documents/lessons/scenario';
import { carrierOf, isUserLessonId } from '#documents/lessons/user-lesson';
import t from '#texts/own-lessons';
import { carrying, idsIncludedBy } from '../lessons/included';
import { find } from '../lessons/stored';
import type { TextFile } from '../protocol';
import type { OfLesson } from '../protocol/lessons';
import { findRun } from '../runs/find-run';
import type { RunContext } from '../runs/run-context';
import type { StoredLesson } from '../storage/lesson-store';

/**
 * A user's lesson as its author's text has it now, with the user's lessons that it includes. Rejects if one of those texts has
 * an error, because its last version without one may hold words that the author has removed since.
 */
export async function lessonToSend(context: RunContext, id: string): Promise<Scenario> {
  const document = await current(context, id);
  const others = [];
  for (const { id: other } of await context.scenarios.loadAll(idsIncludedBy(document)))
    others.push(await current(context, other));
  return carrying(document, others);
}

/** Rejects if one of these runs or scenarios has the words of a lesson that cannot be sent. */
export async function checkOutgoing(context: RunContext, { ids }: { ids: readonly string[] }) {
  const { scenarios } = context;
  for (const id of ids.filter((each) => !isShareCode(each))) {
    const scenario =
      (await scenarios.find(id)) ??
      (await scenarios.find((await findRun(context, id))?.run.scenarioId ?? null));
    if (scenario !== null && isUserLessonId(scenario.id)) await lessonToSend(context, scenario.id);
  }
  return { type: 'checked' } as const;
}

/** What may leave of a user's lesson, as a file. */
export async function outgoingFile(
  context: RunContext,
  { id, ...sending }: OfLesson & Sending,
): Promise<TextFile> {
  const lesson = outgoingLesson(await lessonToSend(context, id), sending);
  return { type: 'file', name: fileNameOf(lesson.title, 'lesson.json'), text: writeLesson(lesson) };
}

/** The stored lessons that have no error, each with the lessons that it included then. Share asks three times in a row. */
const checked = new WeakMap<StoredLesson, readonly (StoredLesson | null)[]>();

async function current(context: RunContext, id: string): Promise<Scenario> {
  const lessonId = carrierOf(id)?.id ?? id;
  const store = context.scenarios.lessonStore;
  const stored = await store.read(lessonId);
  const { source: text = null, lesson = null } = stored ?? {};
  if (stored === null || text === null || lesson === null) return await find(context, id);
  const included = await Promise.all(idsIncludedBy(lesson).map((other) => store.read(other)));
  if (checked.get(stored)?.every((each, at) => each === included[at]))
    return await find(context, id);
  const [{ reviewIn }, { saveText }] = await loaded(
    Promise.all([import('../editor/review'), import('../editor/save')]),
  );
  const review = await reviewIn(context, lessonId, { text });
  const error = review.mistakes.find(({ isError }) => isError);
  if (error !== undefined) {
    const { line } = error;
    throw new Rejection({ kind: 'input', field: null, mistake: { lessonId, line } }, () => {
      const sentence = t().notSentWithError(lesson.title, line, error.sentence);
      return { reason: sentence, sentence, advice: '' };
    });
  }
  // A tab that was closed between storing the text and replaying it has left an older lesson.
  if (!isEqual(review.lesson, lesson)) await saveText(context, lesson, { text });
  else checked.set(stored, included);
  return await find(context, id);
}
