import * as v from 'valibot';
import { PLAYLIST_ITEMS_MAX, PLAYLIST_NOTE_MAX } from '../core/limits';
import { list, text } from '../input/schemas';

const name = text(120, 1);

/** The items of a playlist, in a file, in a link and in localStorage. */
export const playlistItems = list(
  v.strictObject({
    modelId: name,
    scenarioId: name,
    beat: name,
    note: v.optional(text(PLAYLIST_NOTE_MAX), ''),
  }),
  PLAYLIST_ITEMS_MAX,
);
