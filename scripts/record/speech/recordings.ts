/** `--audio` and `--script`: the names of a teacher's own recordings. */
import { readdirSync, statSync } from 'node:fs';
import { join, parse } from 'node:path';
import type { Line } from '../../../src/video/layout/script';
import { fileNameOf } from '../../../src/i18n/file-name';

/** In the order of preference. */
const EXTENSIONS = ['.wav', '.flac', '.m4a', '.mp3', '.ogg', '.opus', '.webm'];

/** Such as `03-crash.wav`. `index` counts from 0. */
export function recordingName({ label }: Line, index: number): string {
  return fileNameOf(`${String(index + 1).padStart(2, '0')} ${label}`, 'wav');
}

/**
 * Finds a recording in any format and letter case, also under its number alone. A file with the right number and
 * another label was recorded for another step, and is not taken.
 */
export function findRecording(folders: readonly string[], name: string): string | undefined {
  const stemOf = (file: string): string =>
    parse(file).name.normalize().toLowerCase().replace(/^0+/, '');
  const stems = [stemOf(name), String(parseInt(name, 10))];
  const files = folders
    .filter((folder) => statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((folder) => readdirSync(folder).map((file) => join(folder, file)))
    .filter((file) => stems.includes(stemOf(file)));
  return EXTENSIONS.flatMap((ending) =>
    files.filter((file) => file.toLowerCase().endsWith(ending)),
  )[0];
}
