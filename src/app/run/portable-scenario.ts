import { linkCode } from '../../files/link-code';
import { isUserLessonId } from '../../lessons/user-lesson';
import type { Session } from './session.svelte';

/**
 * What names a scenario in a URL that must work in any browser: the id of a built-in one, or the whole of a user's
 * lesson in link encoding. Rejects with RejectedRequest.
 */
export async function portableScenarioId(session: Session, id: string): Promise<string> {
  if (!isUserLessonId(id)) return id;
  return await linkCode((await session.request({ type: 'exportLesson', id })).text);
}
