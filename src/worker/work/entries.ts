/** The worker's entries in a work file: runs, lessons and solved exercises. Each reader throws InputError. */
import * as v from 'valibot';
import type { Command } from '#sim/core/command';
import { InputError } from '#base/input/input-error';
import files from '#texts/files';
import { lessonOfParts, storedParts } from '#documents/files/stored-lesson';
import type { WorkEntry } from '#documents/files/work-format';
import { validateText } from '#base/input/validate';
import type { Scenario } from '#documents/lessons/scenario';
import { isUserLessonId } from '#documents/lessons/user-lesson';
import { commandList } from '#sim/models/command-schema';
import { exerciseKey, headKey, LESSON_KEY_PREFIX, type Head } from '../storage/stored-format';
import type { Solution } from '../storage/stored-run';
import { count, head, solution } from '../storage/stored-schemas';

export const RUN_START = headKey('');
export const EXERCISE_START = exerciseKey('');

/** A run as a work file holds it. Its logs are left out, because they are replayed. */
export interface CarriedRun {
  readonly head: Head;
  /** All of the run's commands, including the undone ones. */
  readonly commands: readonly Command[];
  readonly playhead: number | null;
  readonly undone: number;
}

const carriedRun = v.strictObject({
  head,
  commands: commandList,
  playhead: v.nullable(count),
  undone: count,
});

/** The allowed form of a run's or lesson's id, which becomes a part of storage keys and URLs. */
const ID = /^[\w@-]+$/;

export function runEntry({ head, commands, playhead, undone }: CarriedRun): WorkEntry {
  const text = JSON.stringify({ head, commands, playhead, undone });
  return { key: headKey(head.runId), versions: [], text };
}

export function readRunEntry({ key, text }: WorkEntry): CarriedRun {
  const run = validateText(carriedRun, text, key);
  if (key !== headKey(run.head.runId) || !ID.test(run.head.runId)) throw damaged();
  return run;
}

export function readLessonEntry({ key, text }: WorkEntry): Scenario {
  const id = key.slice(LESSON_KEY_PREFIX.length);
  if (!isUserLessonId(id) || !ID.test(id)) throw damaged();
  return { ...lessonOfParts(storedParts(text)), id };
}

export function readSolutionEntry({ key, text }: WorkEntry): readonly [string, Solution] {
  return [key.slice(EXERCISE_START.length), validateText(solution, text, key)];
}

export function damaged(): InputError {
  return new InputError('file', files().damagedWork);
}
