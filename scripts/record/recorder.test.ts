import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SCRIPT } from '#app/show/video/layout/testing/script';
import { optionsOf } from '#hosts/recorder/options';
import { recordScenarios } from '#hosts/recorder/record';
import type { Site } from '#hosts/recorder/stage';

const fixture = (name: string) =>
  readFileSync(new URL(`fixtures/${name}.png`, import.meta.url), 'base64');

const writer = { start: vi.fn(), frame: vi.fn(), stop: vi.fn() };

/** A Playwright handle to an object in this process. */
function handleOf(target: unknown): object {
  type Use = (target: unknown, given: unknown) => unknown;
  const evaluate = (use: Use, given: unknown) => Promise.resolve().then(() => use(target, given));
  return {
    evaluate,
    evaluateHandle: (use: Use, given: unknown) => evaluate(use, given).then(handleOf),
  };
}

/** A page without a browser, on whose stage the first frame differs from the others. */
function newPage(): object {
  let position = 0;
  const recording = {
    catalogue: () => ({ chapters: [{ scenarios: [{ id: 'session-timeout-versus-lag-time' }] }] }),
    open: (id: string) => ({ ...SCRIPT, scenario: { ...SCRIPT.scenario, id }, warnings: [] }),
    showStage: (view: { position: number }) => ({ position } = view),
  };
  const send = () => ({ data: fixture(position === 0 ? 'tick-missing' : 'reference') });
  const ignored = 'on goto route evaluate exposeFunction emulateMedia waitForSelector close';
  return {
    ...Object.fromEntries(ignored.split(' ').map((name) => [name, vi.fn()])),
    context: () => ({ close: vi.fn() }),
    send,
    waitForFunction: () => Promise.resolve(handleOf(recording)),
    evaluateHandle: () => handleOf({ openWriter: () => writer }),
  };
}
const newContext = () => ({ newPage, newCDPSession: (page: object) => page });
const site = { browser: { newPage, newContext } } as unknown as Site;

// The scripts have no type declarations.
const { checkScreenshots } = (await import(new URL('check.mjs', import.meta.url).href)) as {
  checkScreenshots: (site: object, options: object, signal: AbortSignal) => Promise<string[]>;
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
  ['a failure names the scenario', false, /^session-timeout-versus-lag-time: broken$/],
  ['a stop ends the recording', true, 'stopped'],
])('%s, and leaves no file behind', async (_, isStopped, message) => {
  const stop = new AbortController();
  writer.frame.mockImplementation(() => {
    if (!isStopped) throw new Error('broken');
    stop.abort(new Error('stopped'));
  });
  const options = optionsOf(['session-timeout-versus-lag-time', '--out', root]);
  const names = { subjects: ['session-timeout-versus-lag-time'] };
  await expect(recordScenarios(site, options, names, stop.signal)).rejects.toThrow(message);
  expect(writer.frame).toHaveBeenCalled();
  expect(writer.stop).not.toHaveBeenCalled();
  expect(readdirSync(root)).toEqual([]);
});

test.each([
  'index.html',
  'films.json',
  'talk.lesson.md',
  'talk.lesson.webm',
  'talk.lesson.thumbnail.png',
  'talk-5.vtt',
])('the user’s own %s ends a recording before its first frame', async (name) => {
  writeFileSync(join(root, name), 'mine');
  const file = { id: 'talk.lesson', name: 'talk.md', text: '' };
  const names = { subjects: ['session-timeout-versus-lag-time', 'talk-5', file] };
  const { signal } = new AbortController();
  const recorded = recordScenarios(site, optionsOf(['--out', root]), names, signal);
  await expect(recorded).rejects.toThrow(join(root, name));
  expect(writer.start).not.toHaveBeenCalled();
  expect(readdirSync(root)).toEqual([name]);
  expect(readFileSync(join(root, name), 'utf8')).toBe('mine');
});

test('--update adds a reference for a scenario that has none, and a difference is reported', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const check = (...more: string[]) =>
    checkScreenshots(
      { ...site, root },
      optionsOf(['session-timeout-versus-lag-time', '--check', '--pictures', root, ...more]),
      new AbortController().signal,
    );
  const list = join(root, 'references.json');
  writeFileSync(list, '[]');
  expect(await check()).toEqual([
    expect.stringContaining('session-timeout-versus-lag-time has no reference screenshot'),
  ]);

  const picture = join(root, 'session-timeout-versus-lag-time.png');
  writeFileSync(picture, 'mine');
  await expect(check('--update')).rejects.toThrow(picture);
  rmSync(picture);

  expect(await check('--update')).toEqual([]);
  expect(readdirSync(root)).toContain('session-timeout-versus-lag-time.png');
  expect(await check()).toEqual([]);

  writeFileSync(list, readFileSync(list, 'utf8').replace(/"position": \d+/, '"position": 0'));
  const notes = join(root, 'reports/pictures/notes.txt');
  mkdirSync(dirname(notes), { recursive: true });
  writeFileSync(notes, 'mine');
  const [, image = ''] =
    /session-timeout-versus-lag-time: \d+ pixels differ, see (\S+)/.exec((await check()).join()) ??
    [];
  expect(log).toHaveBeenLastCalledWith('Screenshots compared: 1, different: 1');
  expect(readFileSync(join(root, image)).subarray(1, 4).toString()).toBe('PNG');
  expect(readFileSync(notes, 'utf8')).toBe('mine');
});
