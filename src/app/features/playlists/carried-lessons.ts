import { PLAYLIST_BYTES_MAX } from '../../../core/limits';
import { writeLesson } from '../../../files/lesson-format';
import type { Content } from '../../../files/kinds';
import { PLAYLIST_LESSONS_MAX } from '../../../lessons/lesson-limits';
import { isUserLessonId } from '../../../lessons/user-lesson';
import { scenarioOf } from '../../run/scenario-of';
import type { Session } from '../../run/session.svelte';
import { RejectedRequest } from '../../run/simulator';
import { playlist as t } from './messages/playlist';
import type { Playlist } from './playlist';
import { writePlaylist } from '../../../files/write-playlist';

/** In this browser, a playlist names the user's lessons by id. In a file or a link, it carries them along. */

/** The text of a playlist's file or link. Rejects with RejectedRequest. */
export async function portablePlaylist(session: Session, playlist: Playlist): Promise<string> {
  const ids = new Set(playlist.items.map(({ scenarioId }) => scenarioId));
  // The item of a deleted lesson stays, and is marked wherever the playlist is opened.
  const carried = [...ids].filter((id) => isUserLessonId(id) && scenarioOf(session.catalogue, id));
  const files = await Promise.all(
    carried.map((id) => session.request({ type: 'exportLesson', id })),
  );
  const text = writePlaylist(
    playlist,
    files.map((file) => file.text),
  );
  if (files.length <= PLAYLIST_LESSONS_MAX && new Blob([text]).size <= PLAYLIST_BYTES_MAX)
    return text;
  throw new RejectedRequest({
    kind: 'input',
    field: null,
    reason: t().lessonsTooLarge(PLAYLIST_LESSONS_MAX),
    advice: t().splitPlaylist,
  });
}

/**
 * Gives the worker the lessons that a playlist carries, and returns the playlist with the ids that they have here. With
 * `keep` they enter the library. Rejects with RejectedRequest.
 */
export async function adoptPlaylist(
  session: Session,
  { title, items, lessons }: Content<'playlist'>,
  { keep }: { keep: boolean },
): Promise<Playlist> {
  const ids = new Map<string, string>();
  for (const lesson of lessons) {
    const text = writeLesson(lesson);
    ids.set(lesson.id, (await session.request({ type: 'addLesson', text, name: null, keep })).id);
  }
  if (ids.size > 0) await session.refreshCatalogue();
  return {
    title,
    items: items.map((item) => ({
      ...item,
      scenarioId: ids.get(item.scenarioId) ?? item.scenarioId,
    })),
  };
}
