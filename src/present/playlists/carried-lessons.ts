import { LINK_BYTES_MAX, PLAYLIST_BYTES_MAX } from '#core/limits';
import { writeLesson } from '#files/lesson-format';
import type { Content } from '#files/kinds';
import { linkCode } from '#files/link-code';
import { lessonOfTalk, outgoingTalk, type Sending } from '#files/outgoing';
import { readAs } from '#files/read-file';
import { without } from '#lessons/edit';
import { PLAYLIST_LESSONS_MAX } from '#lessons/lesson-limits';
import { GUEST_PREFIX, isOwnLessonId, isUserLessonId } from '#lessons/user-lesson';
import { scenarioOf } from '#app/run/scenario-of';
import type { Session } from '#app/run/session.svelte.ts';
import { RejectedRequest } from '#app/run/simulator';
import t from '#texts/playlist';
import { isSlide, isStep, type Playlist, type PlaylistItem } from '#lessons/playlist';
import { writePlaylist } from '#files/write-playlist';

/** In this browser, a playlist names the user's lessons by id. In a file or a link, it carries them along. */

/** The text of a playlist's file, which has its notes and its whole lessons. Rejects with RejectedRequest. */
export async function playlistFileOf(session: Session, playlist: Playlist): Promise<string> {
  const ids = new Set(playlist.items.filter(isStep).map(({ scenarioId }) => scenarioId));
  // The item of a deleted lesson stays, and is marked wherever the playlist is opened.
  const carried = [...ids].filter((id) => isUserLessonId(id) && scenarioOf(session.catalogue, id));
  const files = await Promise.all(
    carried.map((id) => session.request({ type: 'exportLesson', id })),
  );
  const text = writePlaylist(
    playlist,
    files.map((file) => withoutCarried(file.text)),
  );
  if (files.length > PLAYLIST_LESSONS_MAX || text.length > PLAYLIST_BYTES_MAX) {
    throw rejection(
      t().tooLargeForFile(PLAYLIST_LESSONS_MAX, PLAYLIST_BYTES_MAX / 2 ** 20),
      t().splitPlaylist,
    );
  }
  return text;
}

/** A carried lesson carries no others. A talk never shows them, because it cannot borrow an include. */
function withoutCarried(text: string): string {
  return writeLesson(without(readAs('lesson', { text, name: null }), 'lessons'));
}

/** The code in a playlist's link. Rejects with RejectedRequest. */
export async function playlistCodeOf(
  session: Session,
  playlist: Playlist,
  sending: Sending,
): Promise<string> {
  const text = outgoingTalk({ text: await playlistFileOf(session, playlist), name: null }, sending);
  if (new Blob([text]).size > LINK_BYTES_MAX) {
    throw rejection(t().tooLargeForLink(LINK_BYTES_MAX / 2 ** 20), t().sendFile);
  }
  return await linkCode(text);
}

function rejection(reason: string, advice: string): RejectedRequest {
  return new RejectedRequest({ kind: 'input', field: null, reason, advice });
}

/**
 * Gives the worker the lessons that a playlist carries, and returns the playlist with the ids that they have here. With
 * `keep` they are added to Learn. Rejects with RejectedRequest.
 */
export async function adoptPlaylist(
  session: Session,
  { title, items, lessons }: Content<'playlist'>,
  { keep }: { keep: boolean },
): Promise<Playlist> {
  const ids = new Map<string, string>();
  for (const lesson of lessons) {
    const text = writeLesson(lesson);
    if (keep && text === (await ownPartOf(session, lesson.id, items))) continue;
    ids.set(lesson.id, (await session.request({ type: 'addLesson', text, name: null, keep })).id);
  }
  return { title, items: await withIds(session, items, ids) };
}

/**
 * What a link to these items carries of one of the user's lessons; null if they have no such lesson. By this, a link that
 * returns to its author uses the whole lesson, and adds no shorter copy with the same title.
 */
async function ownPartOf(session: Session, id: string, items: readonly PlaylistItem[]) {
  if (!isOwnLessonId(id) || scenarioOf(session.catalogue, id) === null) return null;
  const { text } = await session.request({ type: 'exportLesson', id });
  return writeLesson(lessonOfTalk(readAs('lesson', { text, name: null }), items));
}

/**
 * Items for a stored playlist. A lesson that came with a link is deleted after a while, so it is added to Learn first.
 * Rejects with RejectedRequest.
 */
export async function lastingItems(
  session: Session,
  items: readonly PlaylistItem[],
): Promise<readonly PlaylistItem[]> {
  const ids = new Map<string, string>();
  for (const { scenarioId: id } of items.filter(isStep)) {
    if (!id.startsWith(GUEST_PREFIX) || ids.has(id)) continue;
    const { text } = await session.request({ type: 'exportLesson', id });
    ids.set(id, (await session.request({ type: 'addLesson', text, name: null, keep: true })).id);
  }
  return await withIds(session, items, ids);
}

/** Items with the new ids of lessons that have just been added. */
async function withIds(
  session: Session,
  items: readonly PlaylistItem[],
  ids: ReadonlyMap<string, string>,
): Promise<readonly PlaylistItem[]> {
  if (ids.size > 0) await session.refreshCatalogue();
  return withLessonIds(items, ids);
}

export function withLessonIds(
  items: readonly PlaylistItem[],
  ids: ReadonlyMap<string, string>,
): readonly PlaylistItem[] {
  return items.map((item) =>
    isSlide(item)
      ? item
      : {
          ...item,
          scenarioId: ids.get(item.scenarioId) ?? item.scenarioId,
        },
  );
}
