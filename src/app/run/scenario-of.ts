import type { Catalogue, ScenarioSummary } from '#worker/protocol/index';

function knownScenarios(catalogue: Catalogue | null): readonly ScenarioSummary[] {
  if (catalogue === null) return [];
  return [...catalogue.chapters.flatMap(({ scenarios }) => scenarios), ...catalogue.unlisted];
}

/** A scenario by its id; null if the catalogue does not have it. */
export function scenarioOf(catalogue: Catalogue | null, id: string): ScenarioSummary | null {
  return knownScenarios(catalogue).find((scenario) => scenario.id === id) ?? null;
}
