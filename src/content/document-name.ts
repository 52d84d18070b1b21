import { scenarioIdOf } from '#input/scenario-aliases';

/** The id of the scenario in a document such as `./course/leader-failover.md`, which is named after its URL. */
export function idOfDocument(path: string): string {
  return scenarioIdOf(path.replace(/.*[\\/]/, '').replace(/\..*/, ''));
}

/** What `import.meta.glob` found, by the id of its scenario. */
export function byScenario<Value>(
  files: Readonly<Record<string, Value>>,
): ReadonlyMap<string, Value> {
  return new Map(Object.entries(files).map(([path, value]) => [idOfDocument(path), value]));
}
