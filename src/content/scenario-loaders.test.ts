import { expect, test } from 'vitest';
import { scenarios } from './catalogue';
import { scenarioLoaders } from './scenario-loaders';

test('every scenario file is named after the id of its scenario', () => {
  expect([...scenarioLoaders.keys()]).toEqual(scenarios.map(({ id }) => id));
});

test('no two scenario files have the same id', () => {
  const files = Object.keys(import.meta.glob(['./course/*/lesson.ts', './library/*/*.ts']));
  expect(scenarioLoaders.size).toBe(files.length);
});
