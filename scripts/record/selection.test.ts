import { expect, test } from 'vitest';
import { scenarios } from '../../src/content/catalogue';
import { COURSE } from '../../src/content/course/order';

// The scripts have no type declarations.
const { optionsOf } = (await import(new URL('options.mjs', import.meta.url).href)) as {
  optionsOf: (args: string[]) => object;
};
const { scenariosOf } = (await import(new URL('video.mjs', import.meta.url).href)) as {
  scenariosOf: (catalogue: object, options: object) => string[];
};
const catalogue = { chapters: [{ scenarios }] };

test('--course selects the ten lessons in order', () => {
  expect(scenariosOf(catalogue, optionsOf(['--course']))).toEqual(COURSE);
  expect(scenariosOf(catalogue, optionsOf([]))).toHaveLength(scenarios.length);
});

test.each([['slow-follower'], ['--model', 'kafka'], ['--live', 'tour.mjs'], ['--check']])(
  '--course cannot be combined with %s',
  (...args) => {
    expect(() => optionsOf(['--course', ...args])).toThrow('cannot be combined');
  },
);
