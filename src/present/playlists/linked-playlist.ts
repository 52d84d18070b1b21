import { InputError } from '#core/model';
import { textOfCode } from '#files/link-code';
import { readAs } from '#files/read-file';
import type { Session } from '#app/run/session.svelte.ts';
import { RejectedRequest } from '#app/run/simulator';
import { adoptPlaylist } from './carried-lessons';
import type { SavedPlaylist } from './store.svelte';

/** The playlist of a link, or why it cannot be read. With `keep`, the lessons that it carries are added to Learn. */
export async function linkedPlaylist(
  session: Session,
  code: string,
  options: { keep: boolean },
): Promise<Pick<SavedPlaylist, 'playlist' | 'problem'>> {
  try {
    const text = await textOfCode(code);
    const playlist = await adoptPlaylist(
      session,
      readAs('playlist', { text, name: null }),
      options,
    );
    return { playlist, problem: null };
  } catch (error) {
    if (error instanceof InputError) return { playlist: null, problem: error };
    if (!(error instanceof RejectedRequest)) throw error;
    return { playlist: null, problem: { field: 'lessons', reason: error.failure.reason } };
  }
}
