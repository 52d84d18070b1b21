import type { Session } from '../../run/session.svelte';
import { configuration as t } from './messages/configuration';
import { modelOf } from '../../../models';
import type { ClusterConfig } from '../../../core/config';

/** End of the title of a run that shows routine. */
const routineWords = () => t().routineShown;

/**
 * Starts a run with the commands of the open one, in which routine (heartbeats, empty fetches, checks) has frames or
 * has none, and shows it at the same step. Nothing happens where the model has no routine.
 */
export async function showBackgroundTraffic(session: Session, shown: boolean): Promise<void> {
  const { run, index } = session;
  if (run === null) return;
  const config = modelOf(run.modelId).backgroundTraffic?.withShown(run.config, shown);
  if (config === undefined) return;
  const stem = run.title.replace(routineWords(), '');
  const title = shown ? `${stem}${routineWords()}` : stem;
  const { modelId, scenarioId } = run;
  await session.create(modelId, config, { scenarioId, title, copyAt: index });
}

export function showsBackgroundTraffic(run: { modelId: string; config: ClusterConfig }): boolean {
  return modelOf(run.modelId).backgroundTraffic?.isShown(run.config) ?? false;
}
