import { InputError } from '#base/input/input-error';
import { FileError } from '#documents/files/file-error';
import { writeLesson } from '#documents/files/lesson-format';
import { withTitle } from '#documents/files/markdown/head-field';
import files from '#texts/files';
import { readAs, type Source } from '#documents/files/read-file';
import { lessonOfParts, storedParts, storedText } from '#documents/files/stored-lesson';
import type { WorkEntry } from '#documents/files/work-format';
import { historyKey, mergeDocuments, renaming, type Merged } from '#documents/files/work-merge';
import t from '#texts/work-file';
import type { MergedWork, WorkEntries } from '../protocol/work';
import { runOf } from '../runs/load-run';
import { replay } from '../runs/replay';
import type { RunContext } from '../runs/run-context';
import type { KeyValue } from '../storage/key-value';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { RunWriter } from '../storage/run-writer';
import { exerciseKey, headKey, LESSON_KEY_PREFIX, undoneKey } from '../storage/stored-format';
import { isPauseDue, pause, withoutPauses } from '../tasks/long-task';
import { Rejection } from '#analysis/validation/rejection';
import {
  damaged,
  EXERCISE_START,
  readLessonEntry,
  readRunEntry,
  readSolutionEntry,
  RUN_START,
  type CarriedRun,
} from './entries';
import { mergeRuns } from './merge-runs';

type Texts = Map<string, string>;

/** Reads and validates the entries of a work file, and stores nothing. */
export async function readWorkFile(_context: RunContext, source: Source) {
  // Reading a file cannot pause, so the progress is reported beforehand, and Cancel takes effect afterwards.
  await pause({ activity: t().opening, share: null });
  const entries = await rejectingDamage(source.name, () => readAs('work', source));
  await pause({ activity: t().opening, share: null });
  return { type: 'workEntries', entries } as const;
}

/** Checks and replays the worker's entries of a work file, and then stores what is new in one transaction. */
export function mergeWork(
  context: RunContext,
  { entries, name }: WorkEntries & Pick<Source, 'name'>,
): Promise<MergedWork> {
  return rejectingDamage(name, async () => {
    const { repository, runs } = context;
    const under = (start: string) => entries.filter(({ key }) => key.startsWith(start));
    const carried = under(RUN_START).map(readRunEntry);
    const solved = under(EXERCISE_START).map(readSolutionEntry);
    const { length } = under(LESSON_KEY_PREFIX).map(readLessonEntry);
    if (carried.length + solved.length + length < entries.length) throw damaged();

    const keyValue = repository.store?.keyValue;
    if (keyValue === undefined) throw notStored();
    const before = await storedTexts(keyValue).catch(() => Promise.reject(notStored()));
    const texts = new Map(before);
    await repository.refresh();
    const lessons = mergeLessons(texts, under(LESSON_KEY_PREFIX));
    const { merged, changed } = await mergeRuns(repository, carried, lessons);
    for (const [index, run] of changed.entries()) {
      if (isPauseDue()) await pause({ activity: t().opening, share: index / changed.length });
      await stageRun(texts, run);
    }
    const renamed = renaming(merged);
    const solutions = solved
      .filter(([id]) => !repository.solutions.has(id) && !before.has(exerciseKey(id)))
      .map(([id, { runId, frame }]) => [id, { runId: renamed(runId), frame }] as const);
    for (const [id, solution] of solutions) texts.set(exerciseKey(id), JSON.stringify(solution));

    await commit(keyValue, before, texts).catch(() => Promise.reject(notStored()));
    for (const [id, solution] of solutions) repository.solutions.set(id, solution);
    await repository.refresh();
    for (const active of changed.flatMap(({ head }) => runs.find(head.runId) ?? [])) {
      await withoutPauses(() => runs.reload(active));
      await context.announce(active);
    }
    return { type: 'mergedWork', runs: merged, lessons, exercises: solutions.length };
  });
}

/** Whether a key is below a run's head, as those of its commands and logs are. Such keys change only together with the head. */
const isPartOfRun = (key: string): boolean => /^run\/[^/]+\//.test(key);

/** The stored texts that a merge compares with: run heads, solved exercises, lessons and their histories. */
async function storedTexts(keyValue: KeyValue): Promise<Texts> {
  const starts = [RUN_START, EXERCISE_START, LESSON_KEY_PREFIX, historyKey(LESSON_KEY_PREFIX)];
  const keys = (await keyValue.keys()).filter(
    (key) => starts.some((start) => key.startsWith(start)) && !isPartOfRun(key),
  );
  const values = await keyValue.read(keys);
  return new Map(keys.map((key, index) => [key, String(values[index])]));
}

function mergeLessons(texts: Texts, entries: readonly WorkEntry[]): readonly Merged[] {
  const read = (text: string) => lessonOfParts(storedParts(text));
  return mergeDocuments(texts, entries, {
    start: LESSON_KEY_PREFIX,
    titleOf(text) {
      try {
        return read(text).title;
      } catch (error) {
        if (error instanceof InputError) return null;
        throw error;
      }
    },
    adopted(text, { id, title }) {
      const lesson = read(text);
      if (lesson.id === id && lesson.title === title) return text;
      const { source, ...parts } = storedParts(text);
      return storedText({
        ...parts,
        source: source === null || lesson.title === title ? source : withTitle(source, title),
        lessonText: writeLesson({ ...lesson, id, title }),
      });
    },
  });
}

/** Replays a run, and adds all of its storage keys and values to `texts`. */
async function stageRun(texts: Texts, { head, commands, playhead, undone }: CarriedRun) {
  const run = runOf(head);
  const staged = new MemoryKeyValue();
  const track = await replay({ run, commands });
  await new RunWriter(staged, run.runId, null).commit(run, track, {
    playhead,
    puts: undone === 0 ? [] : [[undoneKey(run.runId), String(undone)]],
  });
  for (const [key, text] of staged.values) texts.set(key, String(text));
}

/** Stores the texts that differ between `before` and `after`. Rejects if another tab has changed any of the same work meanwhile. */
async function commit(keyValue: KeyValue, before: Texts, after: Texts): Promise<void> {
  const changed = [...after].filter(([key, text]) => before.get(key) !== text);
  if (changed.length === 0) return;
  // A run's head is guarded whenever a part of the run changes, because longer live play can leave the head as it was.
  const keys = new Set(
    changed.map(([key]) => (isPartOfRun(key) ? headKey(key.split('/')[1] ?? '') : key)),
  );
  const deletes = (await keyValue.keys()).filter(
    (key) => isPartOfRun(key) && keys.has(headKey(key.split('/')[1] ?? '')) && !after.has(key),
  );
  const guards = [...keys].map((key) => ({
    key,
    holds: (value: unknown) => value === before.get(key),
  }));
  await keyValue.write({ puts: changed, deletes, guards });
}

function notStored(): Rejection {
  return new Rejection({ kind: 'storage', field: null }, () => ({
    reason: t().notStored,
    sentence: t().notStored,
    advice: files().nothingChanged,
  }));
}

/** Runs `read`, and reports any invalid input as a damaged work file. Nobody types such a file, so no line or column is given. */
async function rejectingDamage<Result>(
  name: string | null,
  read: () => Result | Promise<Result>,
): Promise<Result> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const problem = new FileError('file', files().damagedWork);
    throw new Rejection({ kind: 'input', field: problem.field }, () => ({
      reason: problem.reason,
      sentence: problem.sentence(name ?? files().pastedText),
      advice: files().nothingChanged,
    }));
  }
}
