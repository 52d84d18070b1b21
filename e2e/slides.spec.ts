import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import jsQR from 'jsqr';
import { PNG } from 'pngjs';
import * as limits from '#core/limits';
import { violations, violationsInBothThemes } from './axe';
import { isFirefox } from './history';
import { INSECURE_HOST } from './insecure-host';
import { savedFile } from './saved-file';
import { openHandout } from './open-handout';
import { expect, test, SimulatorPage } from './simulator-page';

const LINK = 'https://tools.example/handout';
const CODE = 'acks=all\n  <b>min.insync.replicas</b>=2';
const PICTURE = readFileSync('docs/pictures/embed.png');
const padded = (bytes: number): Buffer =>
  Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="3" height="2"/>'.padEnd(bytes));
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function expectQrCode(area: Locator, url: string): Promise<void> {
  // In Firefox, a screenshot adds an inline style, which violates the page's policy.
  if (isFirefox(area.page())) return;
  const { data, width, height } = PNG.sync.read(await area.screenshot());
  const code = jsQR(new Uint8ClampedArray(data), width, height, {
    inversionAttempts: 'dontInvert',
  });
  expect(code?.data).toBe(url);
}

async function editFirstSlide(simulator: SimulatorPage): Promise<void> {
  await simulator.open('#/playlists/talk-5');
  await button(simulator.page, 'Copy and edit').click();
  await simulator.page.getByText('Picture, code and link').first().click();
}

async function choose(page: Page, buffer: Buffer): Promise<void> {
  const input = page
    .getByRole('group', { name: 'Picture of slide 1', exact: true })
    .locator('input');
  await input.setInputFiles({ name: 'zones.png', mimeType: 'image/png', buffer });
}

async function fill(page: Page, fields: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, value] of Object.entries(fields)) {
    await page.getByLabel(`${name} of slide 1`, { exact: true }).fill(value);
  }
}

test('a picture, code and a link survive a reload, and appear in the handout', async ({
  simulator,
}) => {
  const { page } = simulator;
  await editFirstSlide(simulator);
  for (const [file, reason] of [
    [Buffer.from('Some notes'), 'is not a PNG'],
    [PICTURE.subarray(0, 30), 'damaged'],
    [Buffer.from('<svg>'.padEnd(limits.SLIDE_PICTURE_BYTES_MAX + 1)), 'the limit is 1,024 KiB'],
  ] as const) {
    await choose(page, file);
    await expect(page.getByRole('alert').filter({ hasText: 'zones.png' })).toContainText(reason);
  }
  await choose(page, PICTURE);
  await fill(page, { 'Description of the picture': 'Three zones', Code: CODE, Link: LINK });
  await fill(page, { Link: LINK.repeat(20) });
  await expect(page.getByText('too long for its QR code')).toBeVisible();
  await expect(page.getByTestId('slide-preview').first()).toContainText(CODE);
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.reload();
  await page.getByRole('button', { name: 'Export…' }).click();
  await openHandout(page);
  const slide = page.locator('article').getByTestId('slide').first();
  const { width } = PNG.sync.read(PICTURE);
  await expect(slide.getByAltText('Three zones')).toHaveJSProperty('naturalWidth', width);
  expect(await slide.locator('pre').textContent()).toBe(CODE);
  await expectQrCode(slide.getByRole('link'), LINK);
});

for (const [width, height, expected] of [
  [400, 300, [300, 400]],
  [4000, 3000, [1440, 1920]],
] as const)
  test(`a photo ${width} pixels wide fits a slide upright, without its EXIF block @rest`, async ({
    simulator,
  }) => {
    const { page } = simulator;
    await editFirstSlide(simulator);
    const url = await page.evaluate(
      (size) => Object.assign(document.createElement('canvas'), size).toDataURL('image/jpeg'),
      { width, height },
    );
    const bytesOf = (data: string) => Buffer.from(data.split(',')[1] ?? '', 'base64');
    // The start of a JPEG, and an EXIF block that turns it by 90 degrees.
    const exif = Buffer.from(
      'ffd8ffe100224578696600004d4d002a00000008000101120003000000010006000000000000',
      'hex',
    );
    await choose(page, Buffer.concat([exif, bytesOf(url).subarray(2)], width * 1_000));
    const image = page.getByTestId('slide-preview').first().locator('img');
    await expect(image).toHaveJSProperty('naturalWidth', expected[0]);
    await expect(image).toHaveJSProperty('naturalHeight', expected[1]);
    expect(bytesOf((await image.getAttribute('src')) ?? '').includes('Exif')).toBe(false);
  });

test('a slide at every limit fits the screen, and its QR code scans', async ({ simulator }) => {
  const { page } = simulator;
  const lines = (count: number, length: number): string =>
    '分\n'.repeat(count - 1).padEnd(length, '分');
  const link = LINK.padEnd(limits.SLIDE_LINK_MAX, 'w');
  await editFirstSlide(simulator);
  await choose(page, PICTURE);
  await fill(page, {
    'Description of the picture': 'Three zones',
    Heading: lines(1, limits.SLIDE_HEADING_MAX),
    Text: lines(limits.SLIDE_LINES_MAX, limits.SLIDE_TEXT_MAX),
    Code: lines(limits.SLIDE_CODE_LINES_MAX, limits.SLIDE_CODE_MAX),
    Link: link,
  });
  const slide = page.getByTestId('slide').first();
  const overflow = () =>
    slide.evaluate((box) => [
      box.scrollWidth - box.clientWidth,
      box.scrollHeight - box.clientHeight,
    ]);
  await expect.poll(overflow).toEqual([0, 0]);
  // A full-screen window cannot be resized.
  await page.evaluate(() => {
    Element.prototype.requestFullscreen = () => Promise.resolve();
  });
  await button(page, 'Present').click();
  await expect(page.getByTestId('slide-preview')).toHaveCount(0);
  for (const [width, height] of [
    [1280, 720],
    [1024, 768],
    [1080, 1920],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(overflow).toEqual([0, 0]);
    await expectQrCode(slide, link);
  }
});

test('the last slide of a long talk scans in the dark theme, and leads to its drill @rest', async ({
  page,
  baseURL,
}) => {
  const simulator = new SimulatorPage(page, baseURL?.replace('127.0.0.1', INSECURE_HOST));
  await page.addInitScript(() => {
    // Firefox also runs this on its first, blank page.
    if (origin !== 'null') localStorage.setItem('isrscope.theme', 'dark');
  });
  await simulator.open('#/playlists/talk-30');
  await expect(page.getByTitle('Present from here').last()).toBeVisible();
  await expect(page.getByText('Phones cannot open the QR code')).toHaveCount(0);
  expect(await violations(page)).toEqual([]);
  await page.getByTitle('Present from here').last().click();
  await expect(page.getByTestId('slide-preview')).toHaveCount(0);
  const slide = page.getByTestId('slide');
  const url = (await slide.getByRole('link').getAttribute('href')) ?? '';
  await expect(page.getByRole('main')).toHaveAttribute('data-theme', 'dark');
  await expectQrCode(slide, url);
  const opened = page.context().waitForEvent('page');
  await slide.getByRole('link').click();
  await expect((await opened).getByText('Leaders have moved').first()).toBeVisible();
});

test('a link that opens only on this computer gets a warning and no QR code', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open('#/playlists/talk-30');
  await expect(page.getByText('Phones cannot open the QR code')).toBeVisible();
  await page.getByTitle('Present from here').last().click();
  await expect(page.getByTestId('slide-preview')).toHaveCount(0);
  await expect(page.getByTestId('slide').getByRole('note')).toContainText('only on this computer');
  await expect(page.getByTestId('slide').locator('svg')).toHaveCount(0);
});

test('a playlist that fits neither the storage nor a link is saved as a file', async ({
  simulator,
}) => {
  const { page } = simulator;
  await editFirstSlide(simulator);
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  const picture = padded(limits.SLIDE_PICTURE_BYTES_MAX);
  await choose(page, picture);
  await page.getByRole('button', { name: 'Summary slide' }).scrollIntoViewIfNeeded();
  await expect(page.getByText('This change could not be saved')).toBeInViewport();
  await page.evaluate(() => {
    new BroadcastChannel('isrscope-work').postMessage(null);
  });
  const mayLeave = () =>
    page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
  expect(await mayLeave()).toBe(false);
  await button(page, 'Copy the link').click();
  await expect(page.getByText('too large for a link')).toBeVisible();
  const text = await savedFile(page, () => button(page, 'Save as a file').click());
  expect(text.includes(picture.toString('base64'))).toBe(true);
  expect(await mayLeave()).toBe(true);
});
