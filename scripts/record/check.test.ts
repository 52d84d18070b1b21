import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';

const fixture = (name: string) =>
  readFileSync(new URL(`fixtures/${name}.png`, import.meta.url), 'base64');

// A stage without a browser, whose last frame differs from the others.
vi.mock('./stage.mjs', () => ({
  openStage: () => ({
    catalogue: () => ({ chapters: [{ scenarios: [{ id: 'two-clocks' }] }] }),
    open: () => ({ questions: [], frames: [{}, {}] }),
    stageOnly: ({ position }: { position: number }) =>
      fixture(position === 1 ? 'reference' : 'tick-missing'),
    setTheme: () => undefined,
    close: () => undefined,
  }),
}));

// The scripts have no type declarations.
const { optionsOf } = (await import(new URL('options.mjs', import.meta.url).href)) as {
  optionsOf: (args: string[]) => object;
};
const { checkScreenshots } = (await import(new URL('check.mjs', import.meta.url).href)) as {
  checkScreenshots: (site: object, options: object, signal: AbortSignal) => Promise<string[]>;
};

test('--update adds a reference for a scenario that has none, and a difference is reported', async () => {
  const root = mkdtempSync(join(tmpdir(), 'isrscope-pictures-'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => {
    log.mockRestore();
    rmSync(root, { recursive: true });
  });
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
