import { saveFile } from '../../run/run-files';
import type { Session } from '../../run/session.svelte';

export async function downloadLesson(session: Session, id: string): Promise<void> {
  await session.attempt(async () => {
    const { name, text } = await session.request({ type: 'exportLesson', id });
    saveFile(name, text);
  });
}
