/** Which run Sandbox continues. The runs themselves are in IndexedDB. */
import type { RunInfo } from '#worker/protocol/index';
import type { Session } from '../../run/session.svelte';
import { readSaved, writeSaved } from '../../ui/local-storage';
import { isLiveSandbox } from './new-sandbox';

const keyOf = (isCluster: boolean): string => `isrscope.last${isCluster ? 'Cluster' : ''}Sandbox`;

/** Any stored sandbox that has played live is continued, also an imported one. A run that was only stepped, such as an exercise, is not. */
export function isContinued(run: RunInfo): boolean {
  const isStored = run.isOwn && !run.isEphemeral && run.draftOf === null && !run.whatIf;
  return isStored && isLiveSandbox(run) && run.live.from !== null;
}

export function rememberSandbox({ runId, partitions }: RunInfo): void {
  writeSaved(keyOf(false), runId);
  if (partitions.length > 0) writeSaved(keyOf(true), runId);
}

/** The id of the last sandbox, or of the last with several partitions; undefined if it is gone or cannot be opened. */
export async function lastSandboxId(
  session: Session,
  isCluster: boolean,
): Promise<string | undefined> {
  const last = readSaved(keyOf(isCluster));
  if (last === null) return undefined;
  await session.refreshCatalogue();
  return session.catalogue?.runs.find(({ runId, problem }) => runId === last && problem === null)
    ?.runId;
}
