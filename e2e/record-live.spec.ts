import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { expectSuccess, NO_SIGINT, record } from './recorder';

let folder: string;

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-live-'));
});

test.afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** A script of a few steps: pointer, keys, motion between frames, a dialog, typing, and styles that move by themselves. */
const SCRIPT = `export default {
  title: 'A short script',
  summary: 'For a test.',
  start: '#/minikafka/shrink-recover-fence/0',
  run: async (tour) => {
    const { page } = tour;
    await tour.chapter('Keys');
    await tour.press('ArrowRight');
    await tour.chapter('Hand');
    await tour.say('A command.');
    await tour.press('/');
    await tour.click(page.getByRole('dialog').getByRole('button', { name: 'produce', exact: true }), '“produce”');
    await tour.type(page.getByRole('dialog').getByLabel('Records'), 'zz', 'Records');
    await tour.press('Escape');
    await tour.press('p');
    await tour.press('2');
  },
};
`;
const SHORT = ['--fps', '4', '--pace', '10'];

/** Writes a script and answers the arguments that record it. */
function scriptOf(name: string, text: string): readonly string[] {
  const file = join(folder, name);
  writeFileSync(file, text);
  return ['--live', file, ...SHORT];
}

/** Calls every method that the released `tour` has, and throws if one of them has no effect. */
const EVERY_METHOD = `export default {
  title: 'Every method',
  summary: 'For a test.',
  start: '#/minikafka/shrink-recover-fence/0',
  run: async (tour) => {
    const { page } = tour;
    const slider = page.getByRole('slider', { name: 'Timeline' });
    const dialog = page.getByRole('dialog');
    const produce = dialog.getByRole('button', { name: 'produce', exact: true });
    const check = (what, actual, wanted) => {
      if (actual !== wanted) throw new Error(what + ' gave ' + actual + ', not ' + wanted);
    };
    await tour.chapter('Keyboard');
    await tour.say('A caption.');
    await tour.press('ArrowRight', 2);
    check('press', await slider.getAttribute('aria-valuenow'), '2');
    await tour.chapter('Pointer');
    await tour.drag(slider, { locator: slider, x: 0.99, y: 0.3 }, 'the playhead');
    check('drag', await slider.getAttribute('aria-valuenow'), '10');
    await tour.press('/');
    await tour.point(produce);
    check('point', await produce.evaluate((node) => node.matches(':hover')), true);
    await tour.click(produce, '“produce”');
    await tour.until(dialog.getByLabel('Records'), 5);
    await tour.type(dialog.getByLabel('Records'), 'z', 'Records');
    check('type', await dialog.getByLabel('Records').inputValue(), 'z');
    const acks = dialog.getByLabel('acks');
    await tour.select(acks, await acks.locator('[value="0"]').textContent(), 'acks');
    check('select', await acks.inputValue(), '0');
    await tour.type(dialog.getByLabel('Records'), '', 'Records');
    check('type nothing', await dialog.getByLabel('Records').inputValue(), '');
    await tour.keepPoster();
    // A pending request finishes before the next video frame.
    await page.page().route('**/?late', async (route) => {
      await new Promise((done) => setTimeout(done, 1500));
      await route.continue();
    });
    await page.evaluate(() => {
      void fetch('./?late').then((answer) => answer.text()).then(() => (document.body.dataset.late = 'here'));
    });
    await tour.pause(1);
    check('pause', await page.locator('body[data-late]').count(), 1);
  },
};
`;

test('a script can use every released method of `tour`, and a failure names its step', async () => {
  const failing = scriptOf(
    'failing.mjs',
    actScript(`await tour.say('A caption.'); throw new Error('on purpose');`),
  );
  const args = [...scriptOf('methods.mjs', EVERY_METHOD), ...failing, '--fps', '1', '--pace', '20'];
  const { code, text } = await record(folder, args);
  expect(text).toMatch(/record: failing, step 1 \(.*\), video frame \d+: on purpose/);
  expect(code).toBe(1);
  expect(readdirSync(folder).filter((name) => name.startsWith('failing'))).toEqual(['failing.mjs']);
  const transcript = readFileSync(join(folder, 'methods.md'), 'utf8');
  expect(transcript).toMatch(/## Keyboard[^]*A caption\.[^]*## Pointer/);
  expect(transcript.match(/^- \w+/gm)).toEqual([
    '- Press',
    '- Drag',
    '- Press',
    '- Click',
    '- Type',
    '- Choose',
    '- Type',
  ]);
  expect(readdirSync(folder)).toEqual(expect.arrayContaining(['methods.webm', 'methods.png']));
});

test('two recordings of a script are identical, byte for byte', async () => {
  const args = scriptOf('short.mjs', SCRIPT);
  const videos: Buffer[] = [];
  while (videos.length < 2) {
    expectSuccess(await record(folder, args));
    videos.push(readFileSync(join(folder, 'short.webm')));
  }
  expect(videos[0]?.length).toBeGreaterThan(20_000);
  expect(videos[0]?.equals(videos[1] ?? Buffer.alloc(0))).toBe(true);
  const kinds = [
    'chapters.txt',
    'chapters.vtt',
    'md',
    'mjs',
    'png',
    'thumbnail.png',
    'vtt',
    'webm',
  ];
  expect(readdirSync(folder).sort()).toEqual([
    '.isrscope-files',
    'films.json',
    'index.html',
    ...kinds.map((kind) => `short.${kind}`),
  ]);
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  expect(read('short.md')).toMatch(
    /## Hand \(0:0\d\)\n\nA command\.\n\n- Press .+\n- Click “produce”\n- Type “zz”/,
  );
  // The summary, then the caption; the chapters follow each other without a gap.
  expect(read('short.vtt')).toMatch(/^WEBVTT\n\n00:00:00\.000 --> [\d:.]+\nFor a test\.\n\n/);
  const chapters = [...read('short.chapters.vtt').matchAll(/(\S+) --> (\S+)\n(.+)/g)];
  expect(chapters.map(([, , , text]) => text)).toEqual(['A short script', 'Keys', 'Hand']);
  expect(chapters[1]?.[1]).toBe(chapters[0]?.[2]);
  expect(read('index.html')).toContain('A short script');
});

/** A script of one act; the title alone takes a few video frames. */
function actScript(act: string): string {
  const start = '#/minikafka/shrink-recover-fence/0';
  return `export default { title: 'One act', summary: 'For a test.', start: '${start}', run: async (tour) => { ${act} } };`;
}

test('Ctrl+C ends the wait for a worker that never responds, and leaves no video', async () => {
  test.skip(process.platform === 'win32', NO_SIGINT);
  // This worker ignores every message.
  const ask = `new Worker(URL.createObjectURL(new Blob(['']))).postMessage({ id: 1 })`;
  const wait = `await tour.page.evaluate(() => { ${ask}; document.title = 'asked'; }); console.log('asked'); await tour.pause(1);`;
  const stopped = await record(folder, scriptOf('mute.ts', actScript(wait)), /asked/);
  expect(stopped).toMatchObject({ code: 130 });
  expect(readdirSync(folder)).toEqual(['mute.ts']);
});

test('the scripts in e2e/videos work on the current page', async () => {
  const names = ['first-look', 'own-scenario'];
  const files = names.flatMap((name) => ['--live', `e2e/videos/${name}.mjs`]);
  // One or two video frames for each step.
  expectSuccess(await record(folder, [...files, '--fps', '1', '--pace', '20']));
  for (const name of names) {
    const transcript = readFileSync(join(folder, `${name}.md`), 'utf8');
    expect(transcript.match(/^## /gm)).toHaveLength(5);
    expect(transcript.match(/^- (Click|Press|Drag|Type)/gm)?.length).toBeGreaterThan(5);
  }
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toContain('2 videos');
});
