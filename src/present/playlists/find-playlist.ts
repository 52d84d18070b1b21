import { readyMadeTalks } from '#content/talks/talks';
import { writeLesson } from '#files/lesson-format';
import { isLinkCode } from '#files/link-code';
import type { Playlist } from '#lessons/playlist';
import { documentOfPlaylist } from '#migrations/talk-document';
import type { Session } from '#app/run/session.svelte.ts';
import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
import { playlistProblem, problemText } from './labels';
import { linkedPlaylist } from './linked-playlist';
import t from '#texts/playlist';
import { playlistStore } from './store.svelte';
import { toolSlides } from './talk-endings';

/** The talk, the saved playlist or the link's playlist that a URL names; or a sentence on why it cannot be shown. */
export async function playlistToShow(session: Session, id: string): Promise<Playlist | string> {
  // This also leaves the caller's effect, which would otherwise run again whenever the catalogue is refreshed.
  await savedWork.settled();
  const found = isLinkCode(id)
    ? await linkedPlaylist(session, id, { keep: false })
    : (readyMadeTalks(toolSlides).find((talk) => talk.id === id) ?? playlistStore.find(id));
  if (found === null) return t().notFound(id);
  const { playlist } = found;
  if (playlist === null) {
    const problem = 'problem' in found && found.problem !== null ? problemText(found.problem) : '';
    return isLinkCode(id) ? t().linkInvalid(problem) : t().unreadable(id, problem);
  }
  return (session.catalogue && playlistProblem(session.catalogue, playlist)) ?? playlist;
}

/** The talk that a URL names, as a scenario that the worker can open; or a sentence on why it cannot be shown. Rejects with RejectedRequest. */
export async function talkDocument(
  session: Session,
  id: string,
): Promise<{ readonly scenarioId: string } | string> {
  const playlist = await playlistToShow(session, id);
  if (typeof playlist === 'string') return playlist;
  const text = writeLesson(documentOfPlaylist(playlist));
  const added = await session.request({ type: 'addLesson', text, name: null, keep: false });
  return { scenarioId: added.id };
}
