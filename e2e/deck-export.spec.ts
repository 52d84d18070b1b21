import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { ALL_FORMATS, BufferSource, Input } from 'mediabunny';
import { PNG } from 'pngjs';
import { linkCode } from '#documents/files/link-code';
import { writePlaylist } from '#documents/files/write-playlist';
import type { PlaylistItem } from '#documents/lessons/playlist';
import { TEST_MS } from '#testing/time-limits';
import { violationsInBothThemes } from './axe';
import { expect, test, type SimulatorPage } from './simulator-page';

const HEADING = 'Acks & </a:t> <b>“ISR”</b>';
const PICTURE = `data:image/png;base64,${readFileSync('docs/pictures/embed.png', 'base64')}`;
const LESSON = { modelId: 'kafka', scenarioId: 'how-a-record-is-committed' };
const ITEMS: readonly PlaylistItem[] = [
  { slide: 'title', heading: HEADING, text: 'A subtitle', note: 'Say hello.\nThen begin.' },
  { ...LESSON, beat: 'append', note: 'My note.' },
  {
    slide: 'summary',
    heading: 'Remember',
    text: 'One point\nAnother point',
    code: 'acks=all\n  min.insync.replicas=2',
    picture: { data: PICTURE, description: 'Three brokers' },
    link: 'https://tools.example/notes?a=1&b=2',
    note: '',
  },
  { slide: 'section', heading: 'Try it', text: '', link: '#/drills', note: '' },
];

async function openDialog(simulator: SimulatorPage, format: string): Promise<Locator> {
  const code = await linkCode(writePlaylist({ title: 'My talk', items: ITEMS }, []));
  await simulator.open(`#/playlists/${code}`);
  await simulator.page.getByRole('button', { name: 'Export…' }).click();
  const dialog = simulator.page.getByRole('dialog', { name: 'Export' });
  await dialog.getByRole('radio', { name: format }).check();
  return dialog;
}

async function powerPointFrom(page: Page, dialog: Locator): Promise<Buffer> {
  await dialog.getByRole('button', { name: 'Export' }).click();
  const save = dialog.getByRole('link', { name: 'Save the PowerPoint file' });
  await save.waitFor({ timeout: TEST_MS });
  await expect(save).toBeFocused();
  // A click beside the dialog must not discard the file.
  await page.mouse.click(5, 5);
  await dialog.getByRole('button', { name: 'Go back' }).click();
  await dialog.getByRole('button', { name: 'Export another' }).click();
  await dialog.getByRole('button', { name: 'Go back' }).click();
  const download = page.waitForEvent('download');
  await save.click();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  expect((await download).suggestedFilename()).toBe('my-talk.pptx');
  return readFileSync(await (await download).path());
}

const matches = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, one]) => one);
const textsIn = (xml: string) => matches(xml, /<a:t>([^<]*)/g);

test('a talk becomes slides with titles, notes, and a clip that starts by itself', async ({
  simulator,
  page,
}, info) => {
  const dialog = await openDialog(simulator, 'PowerPoint');
  await expect(dialog).toContainText('The link on “Try it” is left out');
  expect(await violationsInBothThemes(page)).toEqual([]);
  const deck = await powerPointFrom(page, dialog);
  const parts = unzipSync(deck);
  const read = (path: string) => strFromU8(parts[path] ?? new Uint8Array());
  const slides = ITEMS.map((_, at) => read(`ppt/slides/slide${at + 1}.xml`));
  const [, step = '', summary = '', last = ''] = slides;
  for (const xml of slides) expect(xml).toMatch(/<\/a:solidFill><a:effectLst\/><\/p:bgPr>/);
  expect(read('ppt/presentation.xml')).toContain('<p:sldSz cx="12192000" cy="6858000"');
  expect(matches(read('ppt/presentation.xml'), /(<p:sldId )/g)).toHaveLength(ITEMS.length);

  expect(slides.map((xml) => matches(xml, /type="title"[^]*?<a:t>([^<]*)/g))).toEqual([
    ['Acks &amp; &lt;/a:t&gt; &lt;b&gt;“ISR”&lt;/b&gt;'],
    [expect.stringContaining('The leader appends')],
    ['Remember'],
    ['Try it'],
  ]);
  expect(textsIn(read('ppt/notesSlides/notesSlide1.xml'))).toEqual([
    'Say hello.',
    'Then begin.',
    '1',
  ]);
  expect(textsIn(read('ppt/notesSlides/notesSlide2.xml'))).toContain('My note.');
  expect(textsIn(summary)).toEqual(
    expect.arrayContaining(['One point', 'Another point', '  min.insync.replicas=2']),
  );
  expect(summary).toContain('descr="Three brokers"');
  expect(read('ppt/slides/_rels/slide3.xml.rels')).toContain('notes?a=1&amp;b=2');
  expect(textsIn(last)).toEqual(['Try it']);

  const ids = matches(step, /<p:cNvPr id="(\d+)"/g);
  expect(new Set(ids).size).toBe(ids.length);
  const [videoId] = matches(step, /<p:cNvPr id="(\d+)" name="Stage" descr="[^"]/g);
  expect(matches(step, /<p:spTgt spid="(\d+)"/g)).toEqual([videoId, videoId]);
  expect(step).toMatch(/evt="onBegin".*nodeType="afterEffect".*cmd="playFrom/);
  const media = matches(read('ppt/slides/_rels/slide2.xml.rels'), /Target="..\/(media\/[^"]*)/g);
  const [clip, poster] = ['mp4', 'png'].map((ending) =>
    Buffer.from(parts[`ppt/${media.find((path) => path?.endsWith(ending))}`] ?? []),
  ) as [Buffer, Buffer];
  const input = new Input({ source: new BufferSource(clip), formats: ALL_FORMATS });
  expect(await (await input.getPrimaryVideoTrack())?.getCodec()).toBe('avc');
  const [ms] = matches(step, /<p:cTn id="6" dur="(\d+)"/g);
  expect(await input.computeDuration()).toBeCloseTo(Number(ms) / 1_000, 1);
  expect(PNG.sync.read(poster)).toMatchObject({ width: 1920, height: 810 });
  // PowerPoint repairs a file that lists a part which it lacks.
  const listed = matches(read('[Content_Types].xml'), /PartName="\/([^"]*)/g);
  expect(Object.keys(parts)).toEqual(expect.arrayContaining(listed));

  await test.step('LibreOffice shows every slide', () => {
    const file = info.outputPath('talk.pptx');
    writeFileSync(file, deck);
    execFileSync('soffice', ['--headless', '--convert-to', 'pdf', '--outdir', dirname(file), file]);
    const text = execFileSync('pdftotext', [info.outputPath('talk.pdf'), '-'], {
      encoding: 'utf8',
    });
    // Where a line breaks depends on the machine's fonts.
    expect(text.replaceAll('\n', ' ').split('\f').slice(0, -1)).toEqual(
      [HEADING, 'The leader appends', 'Another point', 'Try it'].map((part): unknown =>
        expect.stringContaining(part),
      ),
    );
  });
});

test('a document’s tables, lists and replay become text that can be edited', async ({
  simulator,
  page,
}) => {
  const more = '\n## Steps\n\n3. First *now*\n   - Nested\n';
  const text = readFileSync('src/documents/files/markdown/testing/talk.md', 'utf8')
    .replace(/^title: .*/m, 'title: My talk')
    .replace('\n## What we changed', `${more}$&`);
  await simulator.open(`#/kafka/${await linkCode(text)}`);
  await simulator.more('Export');
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await expect(dialog.getByLabel('With my notes')).toBeVisible();
  await dialog.getByRole('radio', { name: 'PowerPoint' }).check();
  await dialog.getByLabel('Play each movement').uncheck();
  const parts = Object.entries(unzipSync(await powerPointFrom(page, dialog)));
  expect(parts.map(([name]) => name).join()).not.toContain('.mp4');
  const slides = parts
    .filter(([name]) => /slides\/slide\d+\.xml$/.test(name))
    .map(([, part]) => strFromU8(part));
  const slideWith = (words: string) => slides.find((xml) => xml.includes(words)) ?? '';
  expect(slideWith('Our set-up')).toMatch(/ b="1"[^>]*>(?:(?!<a:t>).)*<a:t>faster</);
  expect(slideWith('Nested')).toMatch(/buAutoNum[^>]*startAt="3".* i="1".*now<.*lvl="1".*Nested/);
  expect(matches(slideWith('What we changed'), /<a:tc>.*?<a:t>([^<]*)/g).slice(0, 6)).toEqual([
    'Setting',
    'Before',
    'Now',
    'acks',
    '1',
    'all',
  ]);
  expect(slideWith('The shop never hears')).toContain('<p:pic>');
  for (const xml of slides) expect(xml).not.toMatch(/<\/a:r><a:pPr/);
});

test('the print dialog gets a 16:9 page for each press, and nothing else', async ({
  simulator,
  page,
}) => {
  await page.addInitScript(() => {
    window.print = () => {
      document.body.dataset['printed'] = document.title;
    };
  });
  const dialog = await openDialog(simulator, 'HTML file');
  await expect(dialog).toContainText('The link on “Try it” is left out');
  await dialog.getByRole('radio', { name: 'PDF slides' }).check();
  await dialog.getByRole('button', { name: 'Print…' }).click();
  await expect(page.locator('body')).toHaveAttribute('data-printed', 'My talk');
  const pagesOf = async () =>
    matches((await page.pdf({ preferCSSPageSize: true })).toString('latin1'), /MediaBox \[(.*?)]/g);
  expect(await pagesOf()).toEqual(ITEMS.map(() => '0 0 960 540'));
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('heading', { name: HEADING })).toBeVisible();
  await expect(page.locator('#app')).toBeHidden();
  await page.emulateMedia({ media: null });
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('slide-pages')).toHaveCount(0);
  expect(await pagesOf()).not.toContain('0 0 960 540');
});
