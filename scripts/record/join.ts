/** `--join`: one video of all that were just recorded, with its captions, chapters, poster and transcript. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { chapterListOf, vttOf } from '../../src/video/layout/captions';
import { printable } from '../../src/video/layout/file-text';
import { joinedTextsOf, type JoinedPart } from '../../src/video/layout/joined';
import { clock } from '../../src/video/layout/transcript';
import { joinVideos, type JoinTask } from './join-videos';

export interface Join extends Pick<JoinTask, 'format' | 'fps' | 'signal' | 'onProgress'> {
  /** The stem of the files' names. */
  readonly id: string;
  readonly title: string;
  readonly folder: string;
  /** Each has its video in `file`. All but slides have a poster in the folder, under their id. */
  readonly parts: readonly (JoinedPart & { readonly id: string; readonly file: string })[];
  /** A PNG file's content. */
  readonly thumbnail: Uint8Array;
  /** The path of the library's bundle. */
  readonly mediabunny: string;
}

/** Writes the files, and returns the video's size and its entry in the gallery. */
export async function writeJoinedVideo(join: Join) {
  const { id, title, folder, parts, format } = join;
  const media = (await import(pathToFileURL(join.mediabunny).href)) as JoinTask['media'];
  const file = `${id}.${format}`;
  const bytes = await joinVideos({
    ...join,
    media,
    file: `${folder}/${file}`,
    parts: parts.map((part) => part.file),
  });
  const { captions, chapters, transcript } = joinedTextsOf(title, parts);
  const first = parts.find(({ script }) => script !== null);
  copyFileSync(`${folder}/${first?.id ?? ''}.png`, `${folder}/${id}.png`);
  writeFileSync(`${folder}/${id}.vtt`, vttOf(captions));
  writeFileSync(`${folder}/${id}.chapters.vtt`, vttOf(chapters));
  writeFileSync(`${folder}/${id}.chapters.txt`, chapterListOf(chapters));
  writeFileSync(`${folder}/${id}.thumbnail.png`, join.thumbnail);
  writeFileSync(`${folder}/${id}.md`, transcript);
  const entry = {
    file,
    id,
    number: '',
    title: printable(title),
    summary: 'One video, with a chapter for each lesson.',
    modelTitle: '',
    length: clock(chapters.at(-1)?.toMs ?? 0),
    chapters: chapters.map(({ fromMs, text }) => ({
      seconds: fromMs / 1_000,
      label: printable(text),
    })),
  };
  return { bytes, entry };
}
