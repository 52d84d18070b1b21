/** What `import.meta.glob` found in the lessons' folders, which are named `NUMBER-ID`, by the lesson's id. */
export function byLesson<Value>(
  files: Readonly<Record<string, Value>>,
): ReadonlyMap<string, Value> {
  return new Map(
    Object.entries(files).map(([path, value]) => [
      /\/\d+-([^/]+)\//.exec(path)?.[1] ?? path,
      value,
    ]),
  );
}
