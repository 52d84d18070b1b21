import type { Scenario } from './scenario';

const files = import.meta.glob<Scenario>('../models/*/scenarios/*.ts', {
  eager: true,
  import: 'scenario',
});

const fileName = (path: string): string => path.slice(path.lastIndexOf('/'));

/** Every scenario, in the order of its chapter: a file in scenarios/ is all it takes. */
export const scenarios: readonly Scenario[] = Object.keys(files)
  .sort((one, other) => (fileName(one) < fileName(other) ? -1 : 1))
  .flatMap((path) => files[path] ?? []);
