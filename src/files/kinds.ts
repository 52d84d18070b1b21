import { PLAYLIST_BYTES_MAX, RUN_FILE_BYTES_MAX } from '../core/limits';
import { INCIDENT_BYTES_MAX, readIncident } from '../tools/logs/incident/incident-file';
import { LESSON_BYTES_MAX } from '../lessons/lesson-limits';
import type { Fields } from './json';
import { readLesson } from './lesson-format';
import { readPlaylistFields } from './playlist-format';
import { readRun } from './run-format';

interface KindDefinition {
  /** The versions that can be read. A file's `format` is `isrscope-KIND/VERSION`. */
  readonly versions: readonly number[];
  /** The field that identifies a file of this kind that has no `format`. */
  readonly identifiedBy: string;
  /** Compared with the characters of the decoded text, so a file that is not ASCII may have more bytes. */
  readonly bytesMax: number;
  /** Reads the fields other than `format`. Throws InputError. */
  read(fields: Fields, fileName: string | null, version: number): unknown;
}

/**
 * Every kind of file that isrscope opens. After you add a row, the compiler asks for its row in the page's
 * `open-input.ts` and in the command line's `sources.ts`.
 */
export const KINDS = {
  run: {
    versions: [1, 2, 3],
    identifiedBy: 'commands',
    bytesMax: RUN_FILE_BYTES_MAX,
    read: readRun,
  },
  playlist: {
    versions: [1, 2, 3, 4, 5],
    identifiedBy: 'items',
    bytesMax: PLAYLIST_BYTES_MAX,
    read: readPlaylistFields,
  },
  lesson: {
    versions: [1, 2, 3],
    identifiedBy: 'steps',
    bytesMax: LESSON_BYTES_MAX,
    read: readLesson,
  },
  incident: {
    versions: [1],
    identifiedBy: 'brokerEvents',
    bytesMax: INCIDENT_BYTES_MAX,
    read: readIncident,
  },
} satisfies Readonly<Record<string, KindDefinition>>;

export type Kind = keyof typeof KINDS;

/** What a file of a kind holds. */
export type Content<Of extends Kind> = ReturnType<(typeof KINDS)[Of]['read']>;

export const KIND_LIST = Object.entries(KINDS).map(
  ([kind, definition]: [string, KindDefinition]) => ({ kind: kind as Kind, ...definition }),
);
