import type { Scenario } from '#lessons/scenario';

const files = import.meta.glob<Scenario>(['./course/*/lesson.ts', './library/*/*.ts'], {
  import: 'scenario',
});

const nameOf = (path: string): string => path.replace(/(\/lesson)?\.ts$/, '').replace(/.*\//, '');

/** The course comes before everything else. */
const sortKey = (path: string): string =>
  (path.startsWith('./course/') ? '00-' : '') + nameOf(path);

/**
 * A loader for every scenario, by id, in the order of the list. A lesson's folder and any other scenario's file are
 * named `POSITION-ID`, such as `06-leader-failover/` or `k2-02-slow-follower.ts`, so both are known without loading it.
 */
export const scenarioLoaders: ReadonlyMap<string, () => Promise<Scenario>> = new Map(
  Object.entries(files)
    .sort(([one], [other]) => (sortKey(one) < sortKey(other) ? -1 : 1))
    .map(([path, load]) => [nameOf(path).replace(/^([a-z]+\d+-)?\d+-/, ''), load]),
);
