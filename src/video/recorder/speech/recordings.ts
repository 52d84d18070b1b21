/** `--audio` and `--script`: the names of a teacher's own recordings. */
import { readdirSync, statSync } from 'node:fs';
import { join, parse } from 'node:path';
import type { Line } from '../../layout/script';
import { fileNameOf } from '#i18n/file-name';

/** In the order of preference. A file with any other extension comes last, and its content decides. */
const EXTENSIONS = ['.wav', '.flac', '.m4a', '.mp3', '.ogg', '.opus', '.webm', '.aac'];

/** Such as `03-crash.wav`. `index` counts from 0. */
export function recordingName({ label }: Line, index: number): string {
  return fileNameOf(`${String(index + 1).padStart(2, '0')} ${label}`, 'wav');
}

/**
 * Finds a recording in any format and letter case, also under its number alone. A file with the right number and
 * another label was recorded for another step, and is not taken.
 */
export function findRecording(folders: readonly string[], name: string): string | undefined {
  // Where extensions are hidden, renaming a file to `01.wav` gives `01.wav.m4a`.
  const stemOf = (file: string): string =>
    parse(file)
      .name.normalize()
      .toLowerCase()
      .replace(/^0+|\.wav$/g, '');
  const stems = [stemOf(name), String(parseInt(name, 10))];
  const files = folders
    .filter((folder) => statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((folder) => readdirSync(folder).map((file) => join(folder, file)))
    .filter((file) => stems.includes(stemOf(file)) && statSync(file).isFile());
  return [...EXTENSIONS, ''].flatMap((ending) =>
    files.filter((file) => file.toLowerCase().endsWith(ending)),
  )[0];
}

export function unreadableRecording(file: string): string {
  if (statSync(file).size === 0) return `${file} is empty. Record it again.`;
  const { dir, name, ext } = parse(file);
  const converted = join(dir, name + (ext.toLowerCase() === '.wav' ? '.flac' : '.wav'));
  return `${file} has no sound that can be read. It is damaged, or in a format that the browser cannot decode, such as Apple Lossless (ALAC), AIFF or WMA. Convert it, and move the original out of the folder:
  ffmpeg -i "${file}" "${converted}"`;
}
