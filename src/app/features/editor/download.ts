import { saveFile } from '../../run/run-files';
import type { Session } from '../../run/session.svelte';

export async function downloadLesson(
  session: Session,
  id: string,
  type: 'exportLesson' | 'exportMarkdown' = 'exportLesson',
): Promise<void> {
  await session.attempt(async () => {
    const { name, text } = await session.request({ type, id });
    saveFile(name, text);
  });
}
