import type { RunInfo } from '../../../worker/protocol';

/** Whether a run writes and reads by itself in live play, and belongs to no scenario. */
export function isLiveSandbox({ scenarioId, capabilities, config }: RunInfo): boolean {
  return scenarioId === null && ('clients' in config || !capabilities.network);
}
