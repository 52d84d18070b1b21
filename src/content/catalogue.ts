import type { Scenario } from '#lessons/scenario';
import { scenarioLoaders } from './scenario-loaders';

/** Every scenario, in the order of the list, for tests and scripts. The worker loads scenarios on demand instead. */
export const scenarios: readonly Scenario[] = await Promise.all(
  [...scenarioLoaders.values()].map((load) => load()),
);

/** Throws for an id that no scenario has. */
export function scenarioOf(id: string): Scenario {
  const found = scenarios.find((scenario) => scenario.id === id);
  if (found === undefined) throw new Error(`There is no scenario ${id}.`);
  return found;
}
