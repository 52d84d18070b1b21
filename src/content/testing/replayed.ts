// Test files share their modules, so a process replays each scenario once for all the checks that only read it.
import { memoize } from 'es-toolkit';
import type { TrackHandle } from '#sim/engine/track-handle';
import { openTrack } from '#sim/models/load';
import { scenarios } from '../catalogue';

/** A built-in scenario, played to its end. Other tests read the same track, so continue only a copy from `upTo`. */
export const replayed = memoize(async (scenarioId: string): Promise<TrackHandle> => {
  const scenario = scenarios.find(({ id }) => id === scenarioId);
  if (scenario === undefined) throw new Error(`There is no scenario ${scenarioId}.`);
  const track = await openTrack(scenario.modelId, scenario.config);
  for (const { command } of scenario.steps) track.perform(command);
  const refuse = (): never => {
    throw new Error(`The track of ${scenarioId} is shared. Change a copy from upTo.`);
  };
  return Object.assign(track, { perform: refuse, performing: refuse, replaceClock: refuse });
});
