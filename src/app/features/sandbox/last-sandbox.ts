import { formerSandboxKey } from '#migrations/saved-work';
import type { Session } from '../../run/session.svelte';
import { readSaved } from '../../ui/local-storage';

/** The id of the last sandbox, or of the last with several partitions; undefined if it is gone or cannot be opened. */
export async function lastSandboxId(
  session: Session,
  isCluster: boolean,
): Promise<string | undefined> {
  let found: string | undefined;
  await session.attempt(async () => {
    const otherwise = readSaved(formerSandboxKey(isCluster));
    ({ runId: found } = await session.request({ type: 'lastSandbox', isCluster, otherwise }));
  });
  return found;
}
