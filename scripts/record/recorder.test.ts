import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const fixture = (name: string) =>
  readFileSync(new URL(`fixtures/${name}.png`, import.meta.url), 'base64');

const { picture, encoder } = vi.hoisted(() => ({
  picture: vi.fn<(shown: { position: number }) => string>(),
  encoder: { add: () => Promise.resolve(), finish: vi.fn(), cancel: vi.fn() },
}));
vi.mock('./encoder.mjs', () => ({ openEncoder: () => encoder }));
// A plan of one video frame for each of four frames.
vi.mock('../typescript.mjs', () => ({
  importTypeScript: async () => ({
    ...(await import('./compare-images')),
    loadLanguage: () => null,
    choose: () => undefined,
    siteUrlOf: () => null,
    shotsOf: () => [],
    beginningOf: () => [],
    bitrateOf: () => 1,
    stillsOf: () => [0, 1, 2, 3].map((position) => ({ shown: { position }, count: 1 })),
  }),
}));
// A stage without a browser, whose last frame differs from the others.
vi.mock('./stage.mjs', () => ({
  openStage: () => ({
    catalogue: () => ({ chapters: [{ scenarios: [{ id: 'two-clocks' }] }] }),
    open: () => ({ scenario: { id: 'two-clocks' }, questions: [], frames: [{}, {}] }),
    stageOnly: ({ position }: { position: number }) =>
      fixture(position === 1 ? 'reference' : 'tick-missing'),
    setTheme: () => undefined,
    picture,
    front: () => undefined,
    close: () => Promise.resolve(),
  }),
}));

// The scripts have no type declarations.
const { optionsOf } = (await import(new URL('options.mjs', import.meta.url).href)) as {
  optionsOf: (args: string[]) => object;
};
const { checkScreenshots } = (await import(new URL('check.mjs', import.meta.url).href)) as {
  checkScreenshots: (site: object, options: object, signal: AbortSignal) => Promise<string[]>;
};

// The query gives this file its own copy, which sees the mocks.
const { recordScenarios } = (await import(new URL('video.mjs?mocked', import.meta.url).href)) as {
  recordScenarios: (site: object, options: object, signal: AbortSignal) => Promise<unknown>;
};

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'isrscope-recorder-'));
  vi.clearAllMocks();
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

test.each([
  [
    'a failure names scenario, video frame and frame',
    false,
    'two-clocks, video frame 2 of 4 (frame 2 of the run): broken',
  ],
  ['a stop ends the recording', true, 'stopped'],
])('%s, and leaves no file behind', async (_, isStopped, message) => {
  const stop = new AbortController();
  picture.mockImplementation(({ position }) => {
    if (position === 2 && !isStopped) throw new Error('broken');
    if (position === 2) stop.abort(new Error('stopped'));
    return '';
  });
  const options = optionsOf(['two-clocks', '--out', root]);
  await expect(recordScenarios({}, options, stop.signal)).rejects.toThrow(message);
  expect(encoder.cancel).toHaveBeenCalledOnce();
  expect(encoder.finish).not.toHaveBeenCalled();
  expect(readdirSync(root)).toEqual([]);
});

test('--update adds a reference for a scenario that has none, and a difference is reported', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const check = (...more: string[]) =>
    checkScreenshots(
      { root },
      optionsOf(['two-clocks', '--check', '--pictures', root, ...more]),
      new AbortController().signal,
    );
  const list = join(root, 'references.json');
  writeFileSync(list, '[]');
  expect(await check()).toEqual([
    expect.stringContaining('two-clocks has no reference screenshot'),
  ]);

  expect(await check('--update')).toEqual([]);
  expect(readdirSync(root)).toContain('two-clocks.png');
  expect(await check()).toEqual([]);

  writeFileSync(list, readFileSync(list, 'utf8').replace(/"position": \d+/, '"position": 0'));
  const [, image = ''] =
    /two-clocks: \d+ pixels differ, see (\S+)/.exec((await check()).join()) ?? [];
  expect(log).toHaveBeenLastCalledWith('Screenshots compared: 1, different: 1');
  expect(readFileSync(join(root, image)).subarray(1, 4).toString()).toBe('PNG');
});
