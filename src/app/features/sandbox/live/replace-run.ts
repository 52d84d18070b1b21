import type { RunContext } from '../../../run/context';
import { liveSandbox as t } from '../messages/live-sandbox';

/** Starts a live run in place of the open one, and says so. Resolves with whether it was created. */
export async function replaceRun(
  { session, runs, notify }: RunContext,
  ...run: Parameters<RunContext['runs']['startLive']>
): Promise<boolean> {
  const previous = session.run;
  if (!(await runs.startLive(...run))) return false;
  // A run that was only watched is not stored.
  const back =
    previous === null || previous.isEphemeral
      ? null
      : { label: t().previousRun, run: runs.openRun.bind(null, previous.runId, null) };
  notify(t().newRunStarted, back);
  return true;
}
