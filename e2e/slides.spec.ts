import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import jsQR from 'jsqr';
import { PNG } from 'pngjs';
import * as limits from '#base/limits';
import type { PlaylistSlide } from '#documents/lessons/playlist';
import { violations } from './axe';
import { refuseFullScreen } from './refuse-full-screen';
import { expect, test, type SimulatorPage } from './simulator-page';
import { openStoredTalk } from './stored-talk';

const LINK = 'https://tools.example/handout';
const PICTURE = readFileSync('docs/pictures/embed.png');

async function expectQrCode(area: Locator, url: string): Promise<void> {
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

test.beforeEach(({ page }) => refuseFullScreen(page));

test('a slide at every limit fits the screen, and its QR code scans in the dark theme', async ({
  simulator,
}) => {
  const { page } = simulator;
  await page.addInitScript(() => {
    localStorage.setItem('isrscope.theme', 'dark');
  });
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
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.getByTestId('slide-preview')).toHaveCount(0);
  await expect(page.getByRole('main')).toHaveAttribute('data-theme', 'dark');
  for (const [width, height] of [
    [1280, 720],
    [1080, 1920],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(overflow).toEqual([0, 0]);
    await expectQrCode(slide, link);
  }
});
