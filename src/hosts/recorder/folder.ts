/** Decides whether videos may be recorded into a folder. */
import { existsSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { checkReplaceable, LEDGER, noteAsOwn } from '#hosts/cli/own-files';
import { COMPANION_ENDINGS } from '#app/show/video/layout/plan';
import { GALLERY, LIST } from './gallery';
import type { RecordOptions } from './options';

/** Throws if a file of one of these videos, or of the gallery, would replace a file of the user's. */
export function checkFolder(
  { out, format }: Pick<RecordOptions, 'out' | 'format'>,
  ids: readonly string[],
): void {
  if (statSync(out, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new Error(`--out is “${out}”, which is not a folder`);
  if (!existsSync(join(out, LEDGER))) for (const name of listedFiles(out)) noteAsOwn(out, name);
  const names = ids.flatMap((id) => [`${id}.${format}`, ...companionNames(id)]);
  checkReplaceable(out, [GALLERY, LIST, ...names]);
}

function companionNames(id: string): readonly string[] {
  return Object.values(COMPANION_ENDINGS).map((ending) => `${id}.${ending}`);
}

const Name = v.pipe(v.string(), v.regex(/^[^/\\]+$/));
const List = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(v.object({ id: Name, file: Name, modelTitle: v.string(), chapters: v.array(v.any()) })),
  v.nonEmpty(),
);

/** One video's companions, the list and the gallery are written at once. Some file systems count in steps of 2 s. */
const AT_ONCE_MS = 2_000;
/** The texts that a user's file is likely to share a name with, and what the recorder's have in them. */
const MARKS = [
  [/\.html$/, /<title>isrscope: videos<\/title>/],
  [/\.md$/, /^# [^]*^##+ .* \(\d+:\d\d\)$/m],
] as const;

/**
 * The recorder's files in a folder without a ledger, such as 0.7.0 left. A file counts if the gallery's list names it, it
 * has not changed since its video was recorded, and it looks as the recorder's do.
 */
function listedFiles(folder: string): readonly string[] {
  const timeOf = (name: string): number | undefined => {
    const found = lstatSync(join(folder, name), { throwIfNoEntry: false });
    return found?.isFile() === true ? found.mtimeMs : undefined;
  };
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const listedAt = timeOf(LIST);
  if (listedAt === undefined) return [];
  const list = v.safeParse(List, read(LIST));
  if (!list.success) return [];
  const unchanged = (names: readonly string[], sinceMs: number) =>
    names.filter(
      (name) =>
        (timeOf(name) ?? Infinity) <= sinceMs + AT_ONCE_MS &&
        MARKS.every(([ending, mark]) => !ending.test(name) || mark.test(read(name))),
    );
  return [
    ...unchanged([LIST, GALLERY], listedAt),
    ...list.output.flatMap(({ id, file }) => {
      const recordedAt = timeOf(`${id}.${COMPANION_ENDINGS.thumbnail}`) ?? listedAt;
      return unchanged([file, ...companionNames(id)], Math.min(recordedAt, listedAt));
    }),
  ];
}
