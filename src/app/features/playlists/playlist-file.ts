import * as v from 'valibot';
import { PLAYLIST_BYTES_MAX, TITLE_LENGTH_MAX } from '../../../core/limits';
import { InputError } from '../../../core/model';
import { playlistItems } from '../../../files/playlist-schema';
import { FORMAT } from '../../../files/write-playlist';
import { checks as t } from '../../../input/messages/checks';
import { text } from '../../../input/schemas';
import { validate, parseJson } from '../../../input/validate';
import type { Playlist, PlaylistItem } from '../../../lessons/playlist';

const KIND = /^isrscope-playlist\//;

const playlistFile = v.strictObject({
  format: v.literal(FORMAT),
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
