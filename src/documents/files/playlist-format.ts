import * as v from 'valibot';
import { TITLE_LENGTH_MAX } from '#base/limits';
import { list, text } from '#base/input/schemas';
import { validate } from '#base/input/validate';
import { PLAYLIST_LESSONS_MAX } from '#documents/lessons/lesson-limits';
import { isSlide, type PlaylistItem } from '#documents/lessons/playlist';
import { upgradeTalkItems } from '#documents/migrations/talk';
import { NEWEST } from '#documents/migrations/versions';
import { MODELS } from '#sim/models/index';
import type { Fields } from '#sim/core/fields';
import { carriedLesson } from './lesson-format';
import t from '#texts/files';
import { matchingName } from './names';
import { normalize } from './normalize';
import { playlistItems } from './playlist-schema';
import { titleOf } from './title';

const playlistFile = v.strictObject({
  title: v.exactOptional(text(TITLE_LENGTH_MAX)),
  items: playlistItems,
  // The lessons that are not built in.
  lessons: v.exactOptional(list(v.unknown(), PLAYLIST_LESSONS_MAX), []),
});

/** Reads the fields of a playlist file other than `format`. Throws InputError. */
export function readPlaylistFields(fields: Fields, fileName: string | null, version: number) {
  const typed = normalize(playlistFile, fields, '');
  const { title, items, lessons } = validate(playlistFile, typed, '');
  const modelIds = MODELS.map(({ id }) => id);
  const carried = lessons.map((one, index) =>
    carriedLesson(one, index, version > 8 ? NEWEST.lesson : 6),
  );
  return {
    title: titleOf(title, fileName) ?? t().untitledPlaylist,
    // An item with an unknown model or scenario is kept, and the page marks it.
    items: upgradeTalkItems(
      items.map((item: PlaylistItem) =>
        isSlide(item)
          ? item
          : {
              ...item,
              modelId: matchingName(item.modelId, modelIds) ?? item.modelId,
              scenarioId: item.scenarioId.trim().toLowerCase(),
            },
      ),
      version,
      carried.map(({ id }) => id),
    ),
    lessons: carried,
  };
}
