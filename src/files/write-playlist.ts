import type * as v from 'valibot';
import type { playlistItems } from './playlist-schema';

/** Names the kind and the version of a playlist's text: of a file, a link and what the browser keeps. */
export const FORMAT = 'isrscope-playlist/1';
/** The format of a file or a link that also carries the user's lessons. */
export const FORMAT_WITH_LESSONS = 'isrscope-playlist/2';

interface Playlist {
  readonly title: string;
  readonly items: readonly v.InferOutput<typeof playlistItems>[number][];
}

/**
 * A playlist as a text: JSON, one item a line, fields in one order, so that two of them can be compared by line.
 * `lessons` are the files of the lessons that it carries.
 */
export function writePlaylist({ title, items }: Playlist, lessons: readonly string[] = []): string {
  const lines = items.map(({ modelId, scenarioId, beat, note }) => {
    const item = { modelId, scenarioId, beat, ...(note === '' ? {} : { note }) };
    return `\n    ${JSON.stringify(item)}`;
  });
  const end = lines.length === 0 ? '' : '\n  ';
  const format = lessons.length === 0 ? FORMAT : FORMAT_WITH_LESSONS;
  const indented = lessons.map((lesson) => `\n${lesson.trimEnd()}`.replaceAll('\n', '\n    '));
  const carried = lessons.length === 0 ? '' : `,\n  "lessons": [${indented.join(',')}\n  ]`;
  const head = `  "format": ${JSON.stringify(format)},\n  "title": ${JSON.stringify(title)},\n`;
  return `{\n${head}  "items": [${lines.join(',')}${end}]${carried}\n}\n`;
}
