import type { Session } from '../../run/session.svelte';
import { readSaved } from '../../ui/local-storage';

/** The id of the last sandbox, or of the last with several partitions; undefined if it is gone or cannot be opened. */
export async function lastSandboxId(
  session: Session,
  isCluster: boolean,
): Promise<string | undefined> {
  let found: string | undefined;
  await session.attempt(async () => {
    // Releases up to 0.6 keep the id in localStorage.
    const otherwise = readSaved(`isrscope.last${isCluster ? 'Cluster' : ''}Sandbox`);
    ({ runId: found } = await session.request({ type: 'lastSandbox', isCluster, otherwise }));
  });
  return found;
}
