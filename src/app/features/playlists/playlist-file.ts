import * as v from 'valibot';
import { PLAYLIST_BYTES_MAX, TITLE_LENGTH_MAX } from '../../../core/limits';
import { InputError } from '../../../core/model';
import { playlistItems } from '../../../files/playlist-schema';
import { checks as t } from '../../../input/messages/checks';
import { text } from '../../../input/schemas';
import { validate, parseJson } from '../../../input/validate';
import type { Playlist, PlaylistItem } from './playlist';

/** Names the kind and the version of a playlist's text: of a file, a link and what the browser keeps. */
const FORMAT = 'isrscope-playlist/1';
/** The format of a file or a link that also carries the user's lessons. */
export const FORMAT_WITH_LESSONS = 'isrscope-playlist/2';
const KIND = /^isrscope-playlist\//;

const playlistFile = v.strictObject({
  format: v.literal(FORMAT),
  title: text(TITLE_LENGTH_MAX, 1),
  items: playlistItems,
});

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

/** Reads a playlist that this page wrote, from localStorage or a link. Throws InputError naming the field (`items[3].beat`) and the reason. */
export function readPlaylist(text: string): Playlist {
  if (text.length > PLAYLIST_BYTES_MAX) {
    throw new InputError('file', t().largerThan(PLAYLIST_BYTES_MAX));
  }
  const value = parseJson(text, 'file');
  const format =
    typeof value === 'object' && value !== null && 'format' in value ? value.format : null;
  if (typeof format === 'string' && format !== FORMAT && KIND.test(format)) {
    throw new InputError('format', t().newerPlaylist(format.slice(0, 40), FORMAT));
  }
  const { title, items } = validate(playlistFile, value, '');
  return { title, items };
}

/** A scenario that items may name, with the labels of its beats. */
export interface KnownScenario {
  readonly id: string;
  readonly modelId: string;
  readonly beats: readonly { readonly label: string }[];
}

/** What is wrong with an item for this version of the scenarios; null: nothing. Names the item's field. */
export function problemOf(
  { modelId, scenarioId, beat }: PlaylistItem,
  known: readonly KnownScenario[],
): { readonly field: keyof PlaylistItem; readonly reason: string } | null {
  const scenario = known.find(({ id }) => id === scenarioId);
  if (scenario === undefined) {
    return { field: 'scenarioId', reason: t().noScenario(scenarioId) };
  }
  if (scenario.modelId !== modelId) {
    return { field: 'modelId', reason: t().notItsModel(modelId, scenarioId) };
  }
  if (!scenario.beats.some(({ label }) => label === beat)) {
    return { field: 'beat', reason: t().unknownStep(beat, scenarioId) };
  }
  return null;
}
