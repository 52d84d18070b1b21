/** The id of the scenario in a document such as `./course/leader-failover.md`. */
export function idOfDocument(path: string): string {
  return path.replace(/.*[\\/]/, '').replace(/\..*/, '');
}

/** What `import.meta.glob` found, by the id of its scenario. */
export function byScenario<Value>(
  files: Readonly<Record<string, Value>>,
): ReadonlyMap<string, Value> {
  return new Map(Object.entries(files).map(([path, value]) => [idOfDocument(path), value]));
}
