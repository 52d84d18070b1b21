import * as v from 'valibot';
import { PLAYLIST_BYTES_MAX, SLIDE_LINES_MAX, TITLE_LENGTH_MAX } from '../../../core/limits';
import { InputError } from '../../../core/model';
import { playlistItems } from '../../../files/playlist-schema';
import { FORMAT, FORMAT_WITH_SLIDES } from '../../../files/write-playlist';
import { isBlank } from '../../../input/is-blank';
import { checks as t } from '../../../input/messages/checks';
import { text } from '../../../input/schemas';
import { validate, parseJson } from '../../../input/validate';
import { isSlide, slideLines, type Playlist, type PlaylistItem } from '../../../lessons/playlist';

const KIND = /^isrscope-playlist\//;
const FORMATS = [FORMAT, FORMAT_WITH_SLIDES];

const playlistFile = v.strictObject({
  format: v.picklist(FORMATS),
  title: text(TITLE_LENGTH_MAX, 1),
  items: playlistItems,
});

/** Reads a playlist that this page wrote, from localStorage or a link. Throws InputError naming the field (`items[3].beat`) and the reason. */
export function readPlaylist(text: string): Playlist {
  if (text.length > PLAYLIST_BYTES_MAX) {
    throw new InputError('file', t().largerThan(PLAYLIST_BYTES_MAX));
  }
  const value = parseJson(text, 'file');
  const format =
    typeof value === 'object' && value !== null && 'format' in value ? value.format : null;
  if (typeof format === 'string' && !FORMATS.includes(format) && KIND.test(format)) {
    throw new InputError('format', t().newerPlaylist(format.slice(0, 40), FORMAT_WITH_SLIDES));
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
  item: PlaylistItem,
  known: readonly KnownScenario[],
): { readonly field: string; readonly reason: string } | null {
  if (isSlide(item)) {
    if (isBlank(item.heading)) return { field: 'heading', reason: t().missing };
    const isTooLong = slideLines(item).length > SLIDE_LINES_MAX;
    return isTooLong ? { field: 'text', reason: t().tooManyLines(SLIDE_LINES_MAX) } : null;
  }
  const { modelId, scenarioId, beat } = item;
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
