/** Stores a document's text, and then the lesson that it has become. */
import { shortHash } from '#sim/core/short-hash';
import { writeLesson } from '#documents/files/lesson-format';
import { storedText } from '#documents/files/stored-lesson';
import type { Scenario } from '#documents/lessons/scenario';
import { deleteOutdatedRuns } from '../lessons/outdated-runs';
import { announce, find } from '../lessons/stored';
import type { EditedLesson } from '../protocol/lessons';
import type { RunContext } from '../runs/run-context';
import { scenarioRunId } from '../storage/run';
import { isJsonFile, reviewIn, type Review, type Typed } from './review';

/** `last` plays for as long as the text has errors. Null if the stored text is no longer `replaces`. */
export function saveText(context: RunContext, last: Scenario, typed: Typed): Promise<EditedLesson>;
export function saveText(
  context: RunContext,
  last: Scenario,
  typed: Typed,
  replaces: string,
): Promise<EditedLesson | null>;
export async function saveText(
  context: RunContext,
  last: Scenario,
  typed: Typed,
  replaces?: string,
): Promise<EditedLesson | null> {
  const { id } = last;
  const store = context.scenarios.lessonStore;
  const source = isJsonFile(typed) ? null : typed.text;
  const base = (await store.read(id))?.base;
  const storedWith = (lesson: Scenario) =>
    storedText({ source, base, lessonText: writeLesson(lesson) });
  // The text is stored first, because its replay can take long.
  const first = storedWith(last);
  if (!(await store.write(id, first, replaces))) return null;
  const review = await reviewIn(context, id, typed);
  // A tab that has saved in the meantime began with this text, so its version stays.
  if (review.lesson !== null && (await store.write(id, storedWith(review.lesson), first))) {
    await deleteOutdatedRuns(context, id, scenarioRunId(review.lesson));
    await announce(context, review.lesson);
  }
  return await editedOf(context, id, review, typed.text);
}

export async function editedOf(
  context: RunContext,
  id: string,
  { places, mistakes }: Review,
  text: string,
): Promise<EditedLesson> {
  return {
    type: 'lesson',
    id,
    places,
    mistakes,
    runId: scenarioRunId(await find(context, id)),
    checksum: shortHash(text),
    isStored: context.scenarios.lessonStore.isStored(id),
  };
}
