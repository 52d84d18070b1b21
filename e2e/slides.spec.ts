import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import jsQR from 'jsqr';
import { PNG } from 'pngjs';
import * as limits from '#base/limits';
import type { PlaylistSlide } from '#documents/lessons/playlist';
import { violations, violationsInBothThemes } from './axe';
import { INSECURE_HOST } from './insecure-host';
import { openHandout } from './open-handout';
import { expect, test, SimulatorPage } from './simulator-page';
import { openStoredTalk } from './stored-talk';

const LINK = 'https://tools.example/handout';
const CODE = 'acks=all\n  <b>min.insync.replicas</b>=2';
const PICTURE = readFileSync('docs/pictures/embed.png');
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

/** Opens a stored talk that begins with this slide, which also has a picture. */
async function openTalk(simulator: SimulatorPage, fields: Partial<PlaylistSlide>): Promise<void> {
  const data = `data:image/png;base64,${PICTURE.toString('base64')}`;
  const picture = { data, description: 'Three zones' };
  const items = [
    { slide: 'title', heading: 'Zones', text: '', note: '', picture, ...fields },
    { modelId: 'kafka', scenarioId: 'slow-follower', beat: 'waits', note: '' },
  ] as const;
  await openStoredTalk(simulator, { title: 'Zones', items });
}

test('a stored picture, code and a link appear on the talk’s page and in the handout', async ({
  simulator,
}) => {
  const { page } = simulator;
  await openTalk(simulator, { code: CODE, link: LINK });
  await expect(page.getByTestId('slide-preview').first()).toContainText(CODE);
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.getByRole('button', { name: 'Export…' }).click();
  await openHandout(page);
  const slide = page.locator('article').getByTestId('slide').first();
  const { width } = PNG.sync.read(PICTURE);
  await expect(slide.getByAltText('Three zones')).toHaveJSProperty('naturalWidth', width);
  expect(await slide.locator('pre').textContent()).toBe(CODE);
  await expectQrCode(slide.getByRole('link'), LINK);
});

test('a slide at every limit fits the screen, and its QR code scans', async ({ simulator }) => {
  const { page } = simulator;
  const lines = (count: number, length: number): string =>
    '分\n'.repeat(count - 1).padEnd(length, '分');
  const link = LINK.padEnd(limits.SLIDE_LINK_MAX, 'w');
  await openTalk(simulator, {
    heading: '分'.repeat(limits.SLIDE_HEADING_MAX),
    text: lines(limits.SLIDE_LINES_MAX, limits.SLIDE_TEXT_MAX),
    code: lines(limits.SLIDE_CODE_LINES_MAX, limits.SLIDE_CODE_MAX),
    link,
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

test('the last slide of a long talk scans in the dark theme, and leads to its drill', async ({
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
