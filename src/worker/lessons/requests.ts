import type { FrameIndex, CommandNumber } from '#core/ids';
import { TITLE_LENGTH_MAX } from '#core/limits';
import { InputError } from '#core/model';
import { shortHash } from '#core/short-hash';
import type { TrackHandle } from '#engine/track-handle';
import { readLessonFile, type LessonFile } from '#files/lesson-file';
import { writeLesson } from '#files/lesson-format';
import files from '#texts/files';
import { locate, readAs, type Source } from '#files/read-file';
import { fileNameOf } from '#i18n/file-name';
import { number } from '#i18n/format';
import { isServedLessonId, SERVED_PREFIX } from '#input/served-lesson';
import type { AwaitedRecord } from '#lessons/awaited-record';
import { hasTalkParts } from '#lessons/document';
import type { Cut } from '#lessons/edit';
import { LESSON_COMMANDS_MAX } from '#lessons/lesson-limits';
import { breaksOf } from '#lessons/problems';
import type { Probe, ProbeValue, Scenario } from '#lessons/scenario';
import {
  asUserLesson,
  GUEST_PREFIX,
  isOwnLessonId,
  OWN_PREFIX,
  TALK_PREFIX,
} from '#lessons/user-lesson';
import { checkTitle } from '../validation/check-input';
import { learnEntryOf } from '../learn/entries';
import t from '#texts/own-lessons';
import type { TextFile } from '../protocol';
import type { EditedLesson, GoalChoice, LessonId, OfLesson, OwnLessons } from '../protocol/lessons';
import { checkFrame } from '../validation/check-frame';
import { loaded, notFound, Rejection, storageFailed } from '../validation/rejection';
import { scenarioRunId } from '../storage/run';
import type { RunContext } from '../runs/run-context';
import { fileProblems, lessonIn } from './file-problems';
import { lessonFromRun, localizedCopy } from './from-run';
import { checkVariations } from '../try-it/requests';
import { removeServedGuests, tidyGuests } from './guests';
import { deleteOutdatedRuns } from './outdated-runs';
import { withLessonsOfTalk } from './talks';
import { replayLesson } from './replay-lesson';
import { answersAt, awaitedAt, cutAt, replayOf, reviewOf } from './review';
import { runsClock } from '#engine/runs-clock';
import { withProgress } from '../tasks/long-task';
import { proposingChallenge } from './propose-challenge';
import { withProposedSteps } from './propose-steps';
import { wordsFor } from '../runs/chosen-steps';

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

/** Makes a lesson from an open run's commands, with steps at the important events, and adds the lesson to Learn. */
export async function lessonFromOpenRun(
  context: RunContext,
  { runId }: { runId: string },
): Promise<LessonId> {
  const { run, track } = context.runs.get(runId).open;
  if (track.commands.length > LESSON_COMMANDS_MAX) {
    throw new Rejection({ kind: 'input', field: null }, () => ({
      reason: t().tooManyCommands(number(track.commands.length), number(LESSON_COMMANDS_MAX)),
      advice: t().branchEarlier,
    }));
  }
  const lesson = lessonFromRun(run.title, track, await context.scenarios.of({ run, track }));
  return await addToMyLessons(context, await withProposedSteps(lesson, track));
}

/** Adds a copy of any scenario to Learn. */
export async function copyLesson(context: RunContext, { id }: OfLesson): Promise<LessonId> {
  const copy = localizedCopy(await find(context, id));
  return await addToMyLessons(context, { ...copy, title: t().copyTitle(copy.title) });
}

/**
 * Makes the lesson in a file or link available as a scenario. With `keep` the lesson is added to Learn, unless Learn already
 * has it. Otherwise the lesson is a guest, which is stored for reloads and other windows but is not on Learn. With `isServed`,
 * the guest is a version of a local server's file, and never shares an id with a link's lesson. With `isTalk`, it is the
 * document of a stored talk, which no list shows.
 */
export async function addLesson(
  context: RunContext,
  {
    text,
    name,
    keep,
    isServed = false,
    isTalk = false,
  }: Source & { keep: boolean; isServed?: boolean; isTalk?: boolean },
): Promise<LessonId & { readonly problems: readonly string[]; readonly notice: string | null }> {
  const label = name ?? t().theLesson;
  let file: LessonFile | undefined;
  try {
    file = await readLessonFile({ text, name });
    const track = await replayLesson(file.lesson);
    const lesson = asUserLesson(lessonIn(file, track), 'lesson');
    const problems = await fileProblems(file, track, label, context.scenarios);
    await checkVariations(lesson);
    const content = writeLesson(lesson);
    const store = context.scenarios.lessonStore;
    const same = (await store.list()).find(
      (each) =>
        isOwnLessonId(each.id) === keep &&
        isServedLessonId(each.id) === isServed &&
        each.id.startsWith(TALK_PREFIX) === isTalk &&
        each.lesson !== null &&
        writeLesson({ ...each.lesson, id: lesson.id }) === content,
    );
    const prefix = isServed ? SERVED_PREFIX : isTalk ? TALK_PREFIX : GUEST_PREFIX;
    const id = same?.id ?? (keep ? await freeId(context) : prefix + contentHash(content));
    if (same === undefined) await store.write(id, writeLesson({ ...lesson, id }));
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

/** Deletes the versions of the served file and their runs, apart from `kept` and those that are still in use. */
export async function removeServedLessons(
  context: RunContext,
  { kept }: { kept: readonly string[] },
) {
  await removeServedGuests(context, kept);
  return { type: 'done' } as const;
}

/** A lesson for the editor, which opens only what its forms can keep whole. */
export async function loadLesson(context: RunContext, { id }: OfLesson): Promise<EditedLesson> {
  const lesson = await find(context, id);
  if (hasTalkParts(lesson)) {
    throw new Rejection({ kind: 'input', field: null }, () => {
      const sentence = t().editMarkdown;
      return { reason: sentence, sentence, advice: '' };
    });
  }
  return await edited(context, lesson, await trackOf(context, lesson));
}

/**
 * Stores an edited lesson, and marks the violations in its run as expected. If another tab has changed the lesson since
 * `checksum`, the edit is stored as a copy, so that neither version is lost.
 */
export async function saveLesson(
  context: RunContext,
  params: { lesson: Scenario; checksum: string },
): Promise<EditedLesson> {
  const store = context.scenarios.lessonStore;
  const valid = readAs('lesson', { text: writeLesson(params.lesson), name: null });
  const stored = await store.read(valid.id);
  const isOutdated = stored !== null && shortHash(stored.text) !== params.checksum;
  const id = isOutdated || !isOwnLessonId(valid.id) ? await freeId(context) : valid.id;
  const track = await trackOf(context, { ...valid, id });
  await checkVariations({ ...valid, id });
  const lesson = { ...valid, id, breaks: breaksOf(valid, replayOf(track)) };
  await store.write(id, writeLesson(lesson));
  await deleteOutdatedRuns(context, id, scenarioRunId(lesson));
  await announce(context, lesson);
  return await edited(context, lesson, track);
}

/** Rejects a lesson that {@link saveLesson} would reject because of its form or its Try it. */
export async function checkLesson(_context: RunContext, { lesson }: { lesson: Scenario }) {
  await checkVariations(readAs('lesson', { text: writeLesson(lesson), name: null }));
  return { type: 'done' } as const;
}

export async function renameLesson(
  context: RunContext,
  { id, title }: OfLesson & { title: string },
): Promise<LessonId> {
  if (!isOwnLessonId(id)) throw notFound('scenario', id);
  const lesson = { ...(await find(context, id)), title: checkTitle(title) };
  await context.scenarios.lessonStore.write(id, writeLesson(lesson));
  await announce(context, lesson);
  return { type: 'lessonId', id };
}

/** Any scenario as a file. A stored lesson that cannot be read is exported as it is. */
export async function exportLesson(context: RunContext, { id }: OfLesson): Promise<TextFile> {
  const stored = await context.scenarios.lessonStore.read(id);
  // A lesson that cannot be read is saved as it is stored, so that its author can fix it.
  if (stored?.lesson === null)
    return { type: 'file', name: fileNameOf(id, 'lesson.json'), text: stored.text };
  const lesson = await withLessonsOfTalk(context, await find(context, id));
  return { type: 'file', name: fileNameOf(lesson.title, 'lesson.json'), text: writeLesson(lesson) };
}

export async function exportMarkdown(context: RunContext, { id }: OfLesson): Promise<TextFile> {
  const lesson = asUserLesson(await find(context, id), 'lesson');
  const { writeMarkdown } = await loaded(import('#files/markdown/write'));
  return { type: 'file', name: fileNameOf(lesson.title, 'md'), text: writeMarkdown(lesson) };
}

/** Deletes a lesson, and returns the file that {@link restoreLesson} needs. The user's branches of the lesson stay. */
export async function deleteLesson(context: RunContext, { id }: OfLesson): Promise<TextFile> {
  if (!isOwnLessonId(id)) throw notFound('scenario', id);
  const file = await exportLesson(context, { id });
  await context.scenarios.lessonStore.delete(id).catch((error: unknown) => {
    throw storageFailed(error);
  });
  await deleteOutdatedRuns(context, id, null);
  return file;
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

/** Where a step that the author marks at `frame` would end, with a proposed caption and name for the frames since `from`. */
export function lessonCut(
  { runs }: RunContext,
  { runId, frame, from }: { runId: string; frame: FrameIndex; from: FrameIndex },
): {
  readonly type: 'cut';
  readonly cut: Cut;
  readonly sentence: string;
  readonly name: string;
} {
  const { track } = runs.get(runId).open;
  const commandNumber = track.commandNumberOf(checkFrame(track, frame, 'frame'));
  // A step can end inside a command only if that command runs the clock.
  const last = runsClock(track, commandNumber) ? frame : track.lastFrameOf(commandNumber);
  const { text, name } = wordsFor(track, {
    from: Math.min(checkFrame(track, from, 'from'), frame),
    to: last + 1,
  });
  return { type: 'cut', cut: cutAt(track, frame), sentence: text, name };
}

/** A challenge whose goal is the state at a frame of the lesson. */
export async function lessonChallenge(
  context: RunContext,
  { id, frame, from }: OfLesson & GoalChoice,
) {
  const lesson = await find(context, id);
  const track = await trackOf(context, lesson);
  const search = proposingChallenge(lesson, track, {
    frame: checkFrame(track, frame, 'frame'),
    from,
  });
  return { type: 'challenge', proposed: await withProgress(search, t().findingSolution) } as const;
}

/** Proposes the choices for a question that is asked before a command: the right answer first, then plausible wrong ones. */
export async function lessonAnswers(
  context: RunContext,
  params: OfLesson & { commandNumber: CommandNumber; about: Probe; most?: number },
): Promise<{ readonly type: 'answers'; readonly answers: readonly ProbeValue[] }> {
  const lesson = await find(context, params.id);
  return { type: 'answers', answers: answersAt(lesson, await trackOf(context, lesson), params) };
}

/** The write whose response a question before a command can ask about: a waiting one, or else the first that the command sends. */
export async function lessonAwaited(
  context: RunContext,
  { id, commandNumber }: OfLesson & { commandNumber: CommandNumber },
): Promise<{ readonly type: 'awaited'; readonly record: AwaitedRecord | null }> {
  const track = await trackOf(context, await find(context, id));
  return { type: 'awaited', record: awaitedAt(track, commandNumber) };
}

async function find({ scenarios }: RunContext, id: string): Promise<Scenario> {
  const lesson = await scenarios.find(id);
  if (lesson === null) throw notFound('scenario', id);
  return lesson;
}

async function addToMyLessons(context: RunContext, lesson: Scenario): Promise<LessonId> {
  const store = context.scenarios.lessonStore;
  const taken = new Set((await ownLessons(context)).entries.map(({ title }) => title));
  let title = lesson.title.slice(0, TITLE_LENGTH_MAX);
  for (let count = 2; taken.has(title); count += 1) {
    title = `${lesson.title.slice(0, TITLE_LENGTH_MAX - 8)} (${count})`;
  }
  const id = await freeId(context);
  const text = writeLesson(asUserLesson({ ...lesson, title }, id));
  // Reading the text back rejects a run that is too large for a lesson, before anything is stored.
  await store.write(id, writeLesson(readAs('lesson', { text, name: null })));
  return { type: 'lessonId', id };
}

async function freeId(context: RunContext): Promise<string> {
  const id = OWN_PREFIX + context.newId();
  const store = context.scenarios.lessonStore;
  return (await store.read(id)) === null ? id : await freeId(context);
}

/** Two 32-bit hashes, so that two lessons do not share an id by accident. */
function contentHash(text: string): string {
  return shortHash(text) + shortHash(`${text.length}${text}`);
}

async function trackOf({ runs }: RunContext, lesson: Scenario): Promise<TrackHandle> {
  return runs.find(scenarioRunId(lesson))?.open.track ?? (await replayLesson(lesson));
}

async function edited(
  { scenarios }: RunContext,
  lesson: Scenario,
  track: TrackHandle,
): Promise<EditedLesson> {
  const store = scenarios.lessonStore;
  return {
    type: 'lesson',
    lesson,
    review: reviewOf(lesson, track),
    runId: scenarioRunId(lesson),
    checksum: shortHash((await store.read(lesson.id))?.text ?? ''),
    isStored: store.isStored(lesson.id),
  };
}

/** Shows a lesson's new texts in the sessions that have its run open. */
async function announce(context: RunContext, lesson: Scenario): Promise<void> {
  const active = context.runs.find(scenarioRunId(lesson));
  if (active !== null) await context.announce(active);
}
