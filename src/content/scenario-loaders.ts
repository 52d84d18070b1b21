import type { Scenario } from '../lessons/scenario';

const files = import.meta.glob<Scenario>(['./course/k0-*.ts', './library/*/*.ts'], {
  import: 'scenario',
});

const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The course, whose files start with `k0-`, comes before everything else. */
const sortKey = (name: string): string => name.replace(/^k0-/, '00-');

/**
 * A loader for every scenario, by id, in the order of the list. A scenario's file is named `POSITION-ID.ts`, such as
 * `k2-02-slow-follower.ts` or `04-captured-set.ts`, so both are known without loading the file.
 */
export const scenarioLoaders: ReadonlyMap<string, () => Promise<Scenario>> = new Map(
  Object.entries(files)
    .map(([path, load]) => ({ name: fileName(path), load }))
    .sort((one, other) => (sortKey(one.name) < sortKey(other.name) ? -1 : 1))
    .map(({ name, load }) => [name.replace(/^([a-z]+\d+-)?\d+-|\.ts$/g, ''), load]),
);
