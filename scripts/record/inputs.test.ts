import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

// Node gives the script the package's CommonJS build, and Vite its ES module. The query below makes a copy that sees this.
vi.mock('gifenc', async (original) => ({ default: await original() }));

// The scripts have no type declarations.
const load = (file: string): Promise<unknown> => import(new URL(file, import.meta.url).href);
const { optionsOf } = (await load('options.mjs')) as { optionsOf: (args: string[]) => object };
const { addToGallery } = (await load('gallery.mjs')) as {
  addToGallery: (folder: string, video: object, order: null) => void;
};
const { checkCaption } = (await load('live/tour.mjs')) as {
  checkCaption: (name: string, text: string) => void;
};
const { openGif } = (await load('gif.mjs?mocked')) as {
  openGif: (options: object) => Promise<{
    add: (base64: string, count: number) => Promise<void>;
    finish: () => Promise<number>;
  }>;
};

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-videos-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

test('another aspect ratio than 16:9 and a summary that is too long are rejected', () => {
  expect(() => optionsOf(['--live', 'one.mjs', '--size', '1280x960'])).toThrow(
    '--size is “1280x960”; with --live it has the form 16:9',
  );
  expect(() => {
    checkCaption('its summary', 'x'.repeat(171));
  }).toThrow('its summary has 171 characters; 170 fit');
});

test('a video whose chapters file is missing is removed from the gallery', () => {
  const add = (id: string): string => {
    for (const kind of ['webm', 'vtt', 'chapters.vtt'])
      writeFileSync(join(folder, `${id}.${kind}`), '');
    addToGallery(
      folder,
      { id, file: `${id}.webm`, number: '', title: id, summary: '', chapters: [] },
      null,
    );
    return readFileSync(join(folder, 'index.html'), 'utf8');
  };
  add('one');
  expect(add('two')).toContain('2 videos');
  rmSync(join(folder, 'one.chapters.vtt'));
  expect(add('two')).toContain('1 video');
});

test('a GIF stores each picture once, and appears only when it is finished', async () => {
  const file = join(folder, 'one.gif');
  const gif = await openGif({ file, fps: 15 });
  for (const name of ['reference', 'tick-missing'])
    await gif.add(readFileSync(new URL(`fixtures/${name}.png`, import.meta.url), 'base64'), 45);
  expect(readdirSync(folder)).toEqual([]);
  await gif.finish();
  const bytes = readFileSync(file, 'latin1');
  expect(bytes).toMatch(/^GIF89a/);
  expect(bytes.split('\x21\xf9\x04')).toHaveLength(3);
});
