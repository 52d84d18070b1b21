import { relative } from 'node:path';

/**
 * The test files that took longest, as lines. `unit` and `e2e` are the JSON reports of Vitest and Playwright, or null. A
 * browser file's time is the sum over its tests, browsers and retries, although several tests run at once.
 */
export function slowestFiles({ unit, e2e }, { root, count }) {
  const times = new Map();
  const add = (file, ms) => times.set(file, (times.get(file) ?? 0) + ms);
  for (const { name, startTime, endTime } of unit?.testResults ?? [])
    add(relative(root, name).replaceAll('\\', '/'), endTime - startTime);
  for (const { file, tests } of specsOf(e2e ?? {}))
    for (const { duration } of tests.flatMap(({ results }) => results))
      add(`e2e/${file}`, duration);
  return [...times]
    .sort(([, one], [, other]) => other - one)
    .slice(0, count)
    .map(([file, ms]) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`);
}

/** Every test of a Playwright report, or of one of its suites. */
export function specsOf({ specs = [], suites = [] }) {
  return [...specs, ...suites.flatMap(specsOf)];
}
