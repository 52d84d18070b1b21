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

test('--course selects the lessons of both parts in order', () => {
  expect(scenariosOf(catalogue, optionsOf(['--course']))).toEqual(COURSE);
  expect(scenariosOf(catalogue, optionsOf([]))).toHaveLength(scenarios.length);
});

test.each([
  [['--join'], 'needs --course or one playlist'],
  [['--join', 'one.json', 'two.json'], 'needs --course or one playlist'],
  [['--join', 'talk.json', '--check'], 'cannot be combined'],
  [['--join', '--course', '--format', 'gif'], 'a GIF has no chapters'],
  [['--voice', 'espeak-ng'], 'needs {out}'],
  [['--voice', 'say {out}', '--audio', '.'], 'choose one'],
  [['--voice', 'say {out}', '--format', 'gif'], 'a GIF has no sound'],
  [['--voice', 'say {out}', '--live', 'tour.mjs'], 'cannot be combined'],
  [['--audio', 'no-such-folder'], 'not a folder'],
  [['--vertical', '--size', '1280x720'], 'needs a portrait size'],
  [['--link', 'my course'], 'a URL such as'],
])('%j is rejected', (args, message) => {
  expect(() => optionsOf(args)).toThrow(message);
});

test.each([['slow-follower'], ['--model', 'kafka'], ['--live', 'tour.mjs'], ['--check']])(
  '--course cannot be combined with %s',
  (...args) => {
    expect(() => optionsOf(['--course', ...args])).toThrow('cannot be combined');
  },
);
