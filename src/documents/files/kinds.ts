import { PLAYLIST_BYTES_MAX, RUN_FILE_BYTES_MAX, WORK_FILE_BYTES_MAX } from '#base/limits';
import { toolFileKinds, type FileKind } from '#base/input/tool';
import { LESSON_JSON_MAX } from '#documents/lessons/lesson-limits';
import { versionsOf } from '#documents/migrations/versions';
import type { Fields } from '#sim/core/fields';
import { readLesson } from './lesson-format';
import { readPlaylistFields } from './playlist-format';
import { readRun } from './run-format';
import { readWork } from './work-format';

/** Reads the fields other than `format`. Throws InputError. */
export type FieldReader<Result> = (
  fields: Fields,
  fileName: string | null,
  version: number,
) => Result;

/**
 * The simulator's own kinds of file. After you add a row, the compiler asks for its row in the page's
 * `open-input.ts` and in the command line's `sources.ts`.
 */
export const KINDS = {
  run: {
    versions: versionsOf('run'),
    identifiedBy: 'commands',
    bytesMax: RUN_FILE_BYTES_MAX,
    read: readRun,
  },
  playlist: {
    versions: versionsOf('playlist'),
    identifiedBy: 'items',
    bytesMax: PLAYLIST_BYTES_MAX,
    read: readPlaylistFields,
  },
  lesson: {
    versions: versionsOf('lesson'),
    identifiedBy: 'steps',
    bytesMax: LESSON_JSON_MAX,
    read: readLesson,
  },
  work: {
    versions: versionsOf('work'),
    identifiedBy: 'savedWork',
    bytesMax: WORK_FILE_BYTES_MAX,
    read: readWork,
  },
} satisfies Readonly<Record<string, Omit<FileKind, 'kind'> & { read: FieldReader<unknown> }>>;

export type Kind = keyof typeof KINDS;

/** What a file of a kind holds. */
export type Content<Of extends Kind> = ReturnType<(typeof KINDS)[Of]['read']>;

export function isOwnKind(kind: string): kind is Kind {
  return Object.hasOwn(KINDS, kind);
}

/** Every kind of file that isrscope opens, including those of the tools. */
export function fileKinds(): readonly FileKind[] {
  return [...Object.entries(KINDS).map(([kind, row]) => ({ kind, ...row })), ...toolFileKinds()];
}
