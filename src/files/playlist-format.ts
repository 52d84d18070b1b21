import * as v from 'valibot';
import { TITLE_LENGTH_MAX } from '#core/limits';
import { InputError } from '#core/model';
import { list, text } from '#input/schemas';
import { validate } from '#input/validate';
import { PLAYLIST_LESSONS_MAX } from '#lessons/lesson-limits';
import { isSlide, type PlaylistItem } from '#lessons/playlist';
import type { Scenario } from '#lessons/scenario';
import { upgradeTalkItems } from '#migrations/talk';
import { NEWEST } from '#migrations/versions';
import { MODELS } from '#models/index';
import { isObject, type Fields } from '#core/fields';
import { readLesson } from './lesson-format';
import t from '#texts/files';
import lessonFile from '#texts/lesson-file';
import { matchingName } from './names';
import { fieldOf, normalize, withoutField } from './normalize';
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
  const carried = lessons.map(carriedLesson);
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

function carriedLesson(value: unknown, index: number): Scenario {
  const path = `lessons[${index}]`;
  if (!isObject(value)) throw new InputError(path, lessonFile().notALesson);
  try {
    const version = Number(
      /\/(\d+)\s*$/.exec(String(fieldOf(value, 'format')))?.[1] ?? NEWEST.lesson,
    );
    const lesson = readLesson(
      withoutField(withoutField(value, 'format'), '$schema'),
      null,
      version,
    );
    return { ...lesson, id: lesson.id.trim().toLowerCase() };
  } catch (error) {
    throw error instanceof InputError
      ? new InputError(`${path}.${error.field}`, error.reason)
      : error;
  }
}
