import { mapKeys } from 'es-toolkit';
import { TITLE_LENGTH_MAX } from '#base/limits';
import { InputError } from '#base/input/input-error';
import { shortHash } from '#sim/core/short-hash';
import type { TrackHandle } from '#sim/engine/track-handle';
import { readLessonFile, type LessonFile } from '#documents/files/lesson-file';
import { writeLesson } from '#documents/files/lesson-format';
import files from '#texts/files';
import { locate, readAs, type Source } from '#documents/files/read-file';
import { LINE_BREAK } from '#documents/files/markdown/is-markdown';
import { storedText } from '#documents/files/stored-lesson';
import { withTitle } from '#documents/files/markdown/head-field';
import { fileNameOf } from '#base/i18n/file-name';
import { number } from '#base/i18n/format';
import { series } from '#base/i18n/words';
import { isServedLessonId } from '#base/input/served-lesson';
import { freeLabel } from '#documents/lessons/edit';
import { LESSON_COMMANDS_MAX } from '#documents/lessons/lesson-limits';
import type { Scenario } from '#documents/lessons/scenario';
import {
  asUserLesson,
  GUEST_PREFIX,
  isOwnLessonId,
  TALK_PREFIX,
} from '#documents/lessons/user-lesson';
import { configFormOf } from '#sim/models/config-forms';
import offers from '#texts/offers';
import { comparedRun } from '../compare/compared-runs';
import { checkTitle } from '#analysis/validation/check-input';
import { learnEntryOf } from '../learn/entries';
import t from '#texts/own-lessons';
import type { SettingChanges } from '#analysis/reports/index';
import type { TextFile } from '../protocol';
import type { AddedLesson, LessonId, OfLesson, OwnLessons } from '../protocol/lessons';
import { notFound, Rejection, storageFailed } from '#analysis/validation/rejection';
import type { Run } from '../storage/run';
import type { RunContext } from '../runs/run-context';
import { fileProblems, lessonIn } from './file-problems';
import { lessonFromRun, localizedCopy } from './from-run';
import { checkVariations } from '../try-it/requests';
import { tidyGuests } from './guests';
import { deleteOutdatedRuns } from './outdated-runs';
import { announce, emptyDocument, find, freeId } from './stored';
import { carrying, idsIncludedBy } from './included';
import { replayLesson } from './replay-lesson';
import { withProposedSteps } from './propose-steps';

export async function ownLessons(context: RunContext): Promise<OwnLessons> {
  const { scenarios } = context;
  await tidyGuests(context, null);
  const own = (await scenarios.lessonStore.list()).filter(({ id }) => isOwnLessonId(id));
  return {
    type: 'ownLessons',
    entries: own.flatMap(({ lesson }) => (lesson === null ? [] : learnEntryOf(lesson))),
    damaged: own.flatMap(({ id, problem }) => (problem === null ? [] : { id, problem })),
  };
}

/** Makes a lesson from an open run's commands, with steps at the important events, and adds it to My lessons. */
export async function lessonFromOpenRun(
  context: RunContext,
  { runId }: { runId: string },
): Promise<LessonId> {
  return await addToMyLessons(context, await lessonOfRun(context, context.runs.get(runId).open));
}

/** The same for the first run of a comparison, which ends with a replay under the other run's settings. */
export async function lessonFromComparison(
  context: RunContext,
  { run, changes }: { run: string; changes: SettingChanges },
): Promise<LessonId> {
  const compared = await comparedRun(context, run);
  const lesson = await lessonOfRun(context, compared, { playsToEnd: true });
  const fields = configFormOf(lesson.modelId).fields(lesson.config);
  const replay = mapKeys(changes, (_, name) => {
    const label = fields.find((field) => field.name === name)?.label ?? '';
    return /^\w+(\.\w+)+$/.test(label) ? label : name;
  });
  const name = offers().replayName(series(Object.entries(replay).map((pair) => pair.join('='))));
  const beat = { label: freeLabel(lesson), name, text: '', replay };
  const steps = [...lesson.steps, { command: { type: 'advanceClock', ms: 0 } as const, beat }];
  return await addToMyLessons(context, { ...lesson, steps });
}

/** The lesson ends with its last step, unless it `playsToEnd`. */
async function lessonOfRun(
  context: RunContext,
  { run, track }: { run: Pick<Run, 'title' | 'scenarioId'>; track: TrackHandle },
  { playsToEnd = false } = {},
): Promise<Scenario> {
  if (track.commands.length > LESSON_COMMANDS_MAX) {
    throw new Rejection({ kind: 'input', field: null }, () => ({
      reason: t().tooManyCommands(number(track.commands.length), number(LESSON_COMMANDS_MAX)),
      advice: t().branchEarlier,
    }));
  }
  const lesson = lessonFromRun(run.title, track, await context.scenarios.of({ run, track }));
  const { afterEnd = [], ...proposed } = await withProposedSteps(lesson, track);
  const rest = playsToEnd ? afterEnd.map((command) => ({ command })) : [];
  return { ...proposed, steps: [...proposed.steps, ...rest] };
}

export async function newLesson(context: RunContext): Promise<LessonId> {
  const { lesson, source } = await emptyDocument();
  return await addToMyLessons(context, lesson, source);
}

/** Adds a copy of any scenario to My lessons. */
export async function copyLesson(context: RunContext, { id }: OfLesson): Promise<LessonId> {
  const copy = localizedCopy(await find(context, id));
  const { source = null, base } = (await context.scenarios.lessonStore.read(id)) ?? {};
  return await addToMyLessons(context, { ...copy, title: t().copyTitle(copy.title) }, source, base);
}

/**
 * Makes the lesson in a file or link available as a scenario. With `keep` the lesson is added to My lessons, unless it is there
 * already. Otherwise the lesson is a guest, which is stored for reloads and other windows but is not listed. With `isTalk`,
 * it is the document of a stored talk, which no list shows.
 */
export async function addLesson(
  context: RunContext,
  { text, name, keep, isTalk = false }: Source & { keep: boolean; isTalk?: boolean },
): Promise<AddedLesson> {
  const label = name ?? t().theLesson;
  let file: LessonFile | undefined;
  try {
    file = await readLessonFile({ text, name });
    const track = await replayLesson(file.lesson);
    const lesson = asUserLesson(lessonIn(file, track), 'lesson');
    const problems = await fileProblems(file, track, label, context.scenarios);
    await checkVariations(lesson);
    const content = writeLesson(lesson);
    const source = keep && file.isMarkdown ? text.replace(LINE_BREAK, '\n') : null;
    const store = context.scenarios.lessonStore;
    const same = (await store.list()).find(
      (each) =>
        isOwnLessonId(each.id) === keep &&
        !isServedLessonId(each.id) &&
        each.id.startsWith(TALK_PREFIX) === isTalk &&
        each.lesson !== null &&
        (source === null || each.source === source) &&
        writeLesson({ ...each.lesson, id: lesson.id }) === content,
    );
    const prefix = isTalk ? TALK_PREFIX : GUEST_PREFIX;
    const id = same?.id ?? (keep ? await freeId(context) : prefix + contentHash(content));
    if (same === undefined)
      await store.write(id, storedText({ source, lessonText: writeLesson({ ...lesson, id }) }));
    if (!keep) await tidyGuests(context, id);
    const notice = file.notice === null ? null : files().notice(label, file.notice);
    return { type: 'lessonId', id, problems, notice };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const problem = file?.locate(error) ?? locate(error, text);
    throw new Rejection({ kind: 'input', field: problem.field }, () => ({
      reason: problem.reason,
      sentence: problem.sentence(label),
      advice: files().nothingChanged,
    }));
  }
}

export async function renameLesson(
  context: RunContext,
  { id, title }: OfLesson & { title: string },
): Promise<LessonId> {
  if (!isOwnLessonId(id)) throw notFound('scenario', id);
  const lesson = { ...(await find(context, id)), title: checkTitle(title) };
  const store = context.scenarios.lessonStore;
  const { source = null, base } = (await store.read(id)) ?? {};
  const renamed = source && withTitle(source, lesson.title);
  await store.write(id, storedText({ source: renamed, base, lessonText: writeLesson(lesson) }));
  await announce(context, lesson);
  return { type: 'lessonId', id };
}

/** Any scenario as a file. A stored lesson that cannot be read is exported as it is. */
export async function exportLesson(context: RunContext, { id }: OfLesson): Promise<TextFile> {
  const stored = await context.scenarios.lessonStore.read(id);
  // A lesson that cannot be read is saved as it is stored, so that its author can fix it.
  if (stored?.lesson === null)
    return { type: 'file', name: fileNameOf(id, 'lesson.json'), text: stored.text };
  const own = await find(context, id);
  const lesson = carrying(own, await context.scenarios.loadAll(idsIncludedBy(own)));
  return { type: 'file', name: fileNameOf(lesson.title, 'lesson.json'), text: writeLesson(lesson) };
}

/** Deletes a lesson, and returns the stored text that {@link restoreLesson} needs. The user's branches of the lesson stay. */
export async function deleteLesson(context: RunContext, { id }: OfLesson): Promise<TextFile> {
  const store = context.scenarios.lessonStore;
  const stored = isOwnLessonId(id) ? await store.read(id) : null;
  if (stored === null) throw notFound('scenario', id);
  await store.delete(id).catch((error: unknown) => {
    throw storageFailed(error);
  });
  await deleteOutdatedRuns(context, id, null);
  return { type: 'file', name: id, text: stored.text };
}

/** Puts a deleted lesson back under its id, so that playlists and URLs find it again. */
export async function restoreLesson(
  { scenarios }: RunContext,
  { id, text }: OfLesson & { text: string },
): Promise<LessonId> {
  const store = scenarios.lessonStore;
  if ((await store.read(id)) === null) await store.write(id, text);
  return { type: 'lessonId', id };
}

async function addToMyLessons(
  context: RunContext,
  lesson: Scenario,
  source: string | null = null,
  base?: string,
): Promise<LessonId> {
  const store = context.scenarios.lessonStore;
  const taken = new Set((await ownLessons(context)).entries.map(({ title }) => title));
  let title = lesson.title.slice(0, TITLE_LENGTH_MAX);
  for (let count = 2; taken.has(title); count += 1) {
    title = `${lesson.title.slice(0, TITLE_LENGTH_MAX - 8)} (${count})`;
  }
  const id = await freeId(context);
  const text = writeLesson(asUserLesson({ ...lesson, title }, id));
  // Reading the text back rejects a run that is too large for a lesson, before anything is stored.
  const lessonText = writeLesson(readAs('lesson', { text, name: null }));
  const isTitled = source?.includes(`title: ${title}\n`) === true;
  await store.write(
    id,
    storedText({
      source: source === null || isTitled ? source : withTitle(source, title),
      base,
      lessonText,
    }),
  );
  return { type: 'lessonId', id };
}

/** Two 32-bit hashes, so that two lessons do not share an id by accident. */
function contentHash(text: string): string {
  return shortHash(text) + shortHash(`${text.length}${text}`);
}
