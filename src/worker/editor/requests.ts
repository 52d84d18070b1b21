/** The editor's requests. The text is stored whatever it says, and the lesson that plays is its last version without errors. */
import type { FrameIndex } from '#core/ids';
import { InputError } from '#core/model';
import { shortHash } from '#core/short-hash';
import type { TrackHandle } from '#engine/track-handle';
import { writeLesson } from '#files/lesson-format';
import { insertionOf } from '#files/markdown/insertion';
import { storedParts, storedText } from '#files/stored-lesson';
import type { Scenario } from '#lessons/scenario';
import { isOwnLessonId } from '#lessons/user-lesson';
import { commandLabel } from '#models/index';
import t from '#texts/offers';
import { deleteOutdatedRuns } from '../lessons/outdated-runs';
import { replayLesson } from '../lessons/replay-lesson';
import { announce, exportMarkdown, find, freeId } from '../lessons/requests';
import type { Added, EditedLesson, OfferKind, Offers, OfLesson, OfLine } from '../protocol/lessons';
import type { RunContext } from '../runs/run-context';
import { scenarioRunId } from '../storage/run';
import { notFound, Rejection } from '../validation/rejection';
import { offersOf } from './offers';
import { reviewOf, type Review } from './review';
import { vocabularyOf } from './vocabulary';
import { linesOfCommand } from './what-follows';

/** A lesson that has never been typed gets its text from the Markdown writer. */
export async function loadLesson(context: RunContext, { id }: OfLesson) {
  const { text } = await exportMarkdown(context, { id });
  const edited = await editedOf(context, id, await reviewIn(context, id, text));
  return { ...edited, text, vocabulary: vocabularyOf((await find(context, id)).modelId) };
}

/** If another tab has changed the lesson since `checksum`, the text is stored as a copy, so that neither version is lost. */
export async function saveLesson(
  context: RunContext,
  { id: given, text: source, checksum }: OfLesson & { text: string; checksum: string },
): Promise<EditedLesson> {
  if (!isOwnLessonId(given)) throw notFound('scenario', given);
  const store = context.scenarios.lessonStore;
  // Another tab may have deleted the lesson, which reading would forget.
  const known = store.cached(given);
  const stored = await store.read(given);
  const last = stored?.lesson ?? known;
  if (last === null) throw notFound('scenario', given);
  const isOutdated = stored !== null && shortHash(stored.text) !== checksum;
  const id = isOutdated ? await freeId(context) : given;
  const keep = (lessonText: string) => store.write(id, storedText({ source, lessonText }));
  // The text is stored first, because its replay can take long.
  await keep(
    stored && !isOutdated ? storedParts(stored.text).lessonText : writeLesson({ ...last, id }),
  );
  const review = await reviewIn(context, id, source);
  if (review.lesson !== null) {
    await keep(writeLesson(review.lesson));
    await deleteOutdatedRuns(context, id, scenarioRunId(review.lesson));
    await announce(context, review.lesson);
  }
  return await editedOf(context, id, review);
}

/** What a button can add at a line, while the stage shows the frame `at`. */
export async function lessonOffers(
  context: RunContext,
  { id, line, kind, at }: OfLine & { kind: OfferKind; at: FrameIndex },
): Promise<Offers> {
  const review = await reviewIn(context, id, (await exportMarkdown(context, { id })).text);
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
  const { text } = await exportMarkdown(context, { id });
  const addition =
    'command' in added
      ? ({
          into: 'run',
          lines: linesOfCommand(await trackOf(context, await find(context, id)), added),
          name: commandLabel(added.command),
        } as const)
      : added;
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

async function reviewIn(context: RunContext, id: string, text: string): Promise<Review> {
  const { scenarios } = context;
  const { title } = await find(context, id);
  return await reviewOf(text, { id, title, scenarios, play: (lesson) => trackOf(context, lesson) });
}

async function trackOf({ runs }: RunContext, lesson: Scenario): Promise<TrackHandle> {
  return runs.find(scenarioRunId(lesson))?.open.track ?? (await replayLesson(lesson));
}

async function editedOf(
  context: RunContext,
  id: string,
  { places, mistakes }: Review,
): Promise<EditedLesson> {
  const store = context.scenarios.lessonStore;
  return {
    type: 'lesson',
    id,
    places,
    mistakes,
    runId: scenarioRunId(await find(context, id)),
    checksum: shortHash((await store.read(id))?.text ?? ''),
    isStored: store.isStored(id),
  };
}
