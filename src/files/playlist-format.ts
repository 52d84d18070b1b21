import * as v from 'valibot';
import { TITLE_LENGTH_MAX } from '../core/limits';
import { text } from '../input/schemas';
import { validate } from '../input/validate';
import { MODELS } from '../models';
import type { Fields } from './json';
import { files as t } from './messages/files';
import { matchingName } from './names';
import { normalize } from './normalize';
import { playlistItems } from './playlist-schema';
import { titleOf } from './title';

const playlistFile = v.strictObject({
  title: v.exactOptional(text(TITLE_LENGTH_MAX)),
  items: playlistItems,
});

/** Reads the fields of a playlist file other than `format`. Throws InputError. */
export function readPlaylistFields(fields: Fields, fileName: string | null) {
  const { title, items } = validate(playlistFile, normalize(playlistFile, fields, ''), '');
  const modelIds = MODELS.map(({ id }) => id);
  return {
    title: titleOf(title, fileName) ?? t().untitledPlaylist,
    // An item with an unknown model or scenario is kept, and the page marks it.
    items: items.map((item) => ({
      ...item,
      modelId: matchingName(item.modelId, modelIds) ?? item.modelId,
      scenarioId: item.scenarioId.trim().toLowerCase(),
    })),
  };
}
