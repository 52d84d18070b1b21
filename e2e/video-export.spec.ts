import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { TEST_MS } from '#testing/time-limits';
import { violations } from './axe';
import { expectProgressOfEncodedFrames, watchProgress } from './export-progress';
import { expect, test, type SimulatorPage } from './simulator-page';

/** Opens the dialog at a frame. */
async function dialogAt(simulator: SimulatorPage, hash: string): Promise<Locator> {
  await simulator.open(hash);
  await simulator.page.keyboard.press('v');
  const dialog = simulator.page.getByRole('dialog', { name: 'Export' });
  await expect(dialog.getByRole('button', { name: 'Export' })).toBeVisible();
  return dialog;
}

/** Chooses steps by their labels, both inclusive. */
async function choose(dialog: Locator, height: string, from: string, to = from): Promise<void> {
  await dialog.getByLabel('Size').selectOption(height);
  await dialog.getByLabel('First step').selectOption(from);
  await dialog.getByLabel('Last step').selectOption(to);
}

const words = (text: string): string => text.replace(/\s+/g, ' ');

/** The number of bytes in a text that gives it in kB or MB. */
function bytesIn(text: string): number {
  const [, size = '', unit] = /([\d.]+) (kB|MB)/.exec(text) ?? [];
  return Number(size) * (unit === 'MB' ? 1e6 : 1e3);
}

/** The size and duration of the exported video, and its frame at `at` seconds. */
async function played(
  page: Page,
  at: number,
): Promise<{ size: number[]; duration: number; png: string }> {
  return await page.evaluate(async (seconds) => {
    const video = document.querySelector('video');
    if (video === null) throw new Error('no video');
    if (video.readyState < 2)
      await new Promise((done) => {
        video.onloadeddata = done;
      });
    const sought = new Promise((done) => {
      video.onseeked = done;
    });
    video.currentTime = seconds;
    await sought;
    const canvas = document.createElement('canvas');
    canvas.width = video.videoWidth;
    canvas.height = video.videoHeight;
    canvas.getContext('2d')?.drawImage(video, 0, 0);
    return {
      size: [video.videoWidth, video.videoHeight],
      duration: video.duration,
      png: canvas.toDataURL('image/png'),
    };
  }, at);
}

/** The captions of the exported video as the browser parses them, with times in seconds. */
async function captions(
  page: Page,
): Promise<{ readonly from: number; readonly to: number; readonly text: string }[]> {
  return await page.evaluate(async () => {
    const element = document.querySelector('track');
    if (element === null) throw new Error('no captions');
    element.track.mode = 'hidden';
    if (element.readyState !== HTMLTrackElement.LOADED)
      await new Promise((done) => {
        element.onload = done;
      });
    return [...(element.track.cues ?? [])].map((cue) => ({
      from: cue.startTime,
      to: cue.endTime,
      text: cue instanceof VTTCue ? cue.text : '',
    }));
  });
}

/** The share of stage pixels in which two images differ by more than compression explains. */
async function differing(page: Page, one: string, other: string): Promise<number> {
  return await page.evaluate(
    async (addresses) => {
      const [first, second] = await Promise.all(
        addresses.map(async (address) => {
          const image = new Image();
          image.src = address;
          await image.decode();
          const canvas = new OffscreenCanvas(1280, 540);
          const context = canvas.getContext('2d');
          context?.drawImage(image, 0, 0);
          return context?.getImageData(0, 0, 1280, 540).data ?? new Uint8ClampedArray();
        }),
      );
      if (first === undefined || second === undefined) throw new Error('no pictures');
      let count = 0;
      for (let at = 0; at < first.length; at += 4) {
        const apart = [0, 1, 2].map((part) =>
          Math.abs((first[at + part] ?? 0) - (second[at + part] ?? 0)),
        );
        if (Math.max(...apart) > 64) count += 1;
      }
      return count / (first.length / 4);
    },
    [one, other],
  );
}

/** A screenshot of the stage in the audience view at 1280x720. */
async function audienceStage(simulator: SimulatorPage, step: string): Promise<string> {
  await simulator.open(`#/minikafka/shrink-recover-fence/${step}`);
  await simulator.page.keyboard.press('p');
  await simulator.page.waitForFunction(
    () => document.querySelector('svg.stage')?.clientHeight === 540,
  );
  // The font may load after the first paint.
  await simulator.page.waitForFunction(() =>
    [...document.fonts].some(({ family, status }) => family === 'Inter' && status === 'loaded'),
  );
  // The controls cover an edge until the pointer rests.
  await simulator.page.evaluate(() => {
    for (const node of document.querySelectorAll<HTMLElement>(
      '.upper > :not(:has([data-testid="stage"])), :has(> button + * [role="slider"], > button + [role="slider"])',
    ))
      node.style.visibility = 'hidden';
  });
  const clip = { x: 0, y: 0, width: 1280, height: 540 };
  const png = await simulator.page.screenshot({ clip });
  await simulator.page.keyboard.press('p');
  await simulator.idle();
  return `data:image/png;base64,${png.toString('base64')}`;
}

test('part of a run exports as a video that plays, seeks and shows the page’s own stage', async ({
  simulator,
  page,
}) => {
  await watchProgress(page);
  const dialog = await dialogAt(simulator, '#/minikafka/shrink-recover-fence/9');
  await expect(dialog.getByTestId('export-plan')).toContainText(/about \d/);
  await choose(dialog, '720', 'append', 'shrink');
  await expect(dialog.getByRole('radio', { name: 'MP4' })).toBeChecked();
  await dialog.getByRole('radio', { name: 'WebM' }).check();
  await dialog.getByLabel('Speed').selectOption('4');
  const planned = (await dialog.getByTestId('export-plan').textContent()) ?? '';
  await dialog.getByRole('button', { name: 'Export' }).click();
  const save = dialog.getByRole('link', { name: 'Save video' });
  await save.waitFor({ timeout: TEST_MS });
  await expect(save).toBeFocused();
  await expectProgressOfEncodedFrames(page);
  const { duration } = await played(page, 0);
  // By then, the animation to the last frame has ended.
  const at = duration - 0.1;
  const { size, png } = await played(page, at);
  const cues = await captions(page);
  // A step shows only its name until its event happens.
  expect(cues[0]?.from).toBeGreaterThan(0);
  expect(cues.at(-1)?.to).toBeCloseTo(duration, 1);
  const current = cues.filter(({ from, to }) => from <= at && at < to);
  expect(current).toHaveLength(1);
  expect(size).toEqual([1280, 720]);
  expect(duration).toBeGreaterThan(2);
  // The plan is rounded to seconds, and the file to video frames.
  expect(Math.abs(duration - parseFloat(planned))).toBeLessThanOrEqual(0.5 + 1 / 30);
  const made =
    (await dialog.getByText(/^shrink-recover-fence.append-to-shrink.webm,/).textContent()) ?? '';
  expect(bytesIn(made) / bytesIn(planned)).toBeGreaterThan(1 / 3);
  expect(bytesIn(made) / bytesIn(planned)).toBeLessThan(3);
  const download = page.waitForEvent('download');
  await save.click();
  expect((await download).suggestedFilename()).toBe('shrink-recover-fence.append-to-shrink.webm');
  await expect(dialog.getByRole('link')).toHaveText(
    ['video', 'captions', 'chapters', 'chapter list', 'thumbnail', 'poster', 'transcript'].map(
      (file) => `Save ${file}`,
    ),
  );
  await dialog.getByRole('button', { name: 'Close', exact: true }).last().click();
  await simulator.open('#/minikafka/shrink-recover-fence/shrink');
  const headline = await simulator.captionText.locator('h2').innerText();
  expect(cues.map(({ text }) => words(text)).join(' ')).toContain(words(headline));
  // The step itself, and for comparison the one before it.
  const shown = await audienceStage(simulator, 'shrink');
  const other = await audienceStage(simulator, 'append');
  expect(await differing(page, png, shown)).toBeLessThan(0.002);
  expect(await differing(page, png, other)).toBeGreaterThan(0.006);
});

test('an MP4 has H.264, and one that falls back to VP9 says so', async ({ simulator, page }) => {
  const dialog = await dialogAt(simulator, '#/minikafka/shrink-recover-fence/append');
  await dialog.getByRole('radio', { name: 'GIF' }).check();
  await expect(dialog.getByLabel('Last step')).toHaveValue('append');
  await dialog.getByRole('radio', { name: 'MP4' }).check();
  await choose(dialog, '360', 'append');
  await dialog.getByLabel('Speed').selectOption('4');
  await dialog.getByLabel('The stage alone').check();
  await dialog.getByRole('button', { name: 'Export' }).click();
  const save = dialog.getByRole('link', { name: 'Save video' });
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  expect(download.suggestedFilename()).toBe('shrink-recover-fence.append.stage.mp4');
  expect((await played(page, 0)).size).toEqual([640, 270]);
  // ISO/IEC 14496-15: a version, the profile, two more bytes, reserved bits, and then the parameter set with that profile.
  const file = readFileSync(await download.path());
  const header = file.subarray(file.indexOf('avcC') + 4);
  expect([...header.subarray(4, 6)]).toEqual([0xff, 0xe1]);
  expect([header.readUInt8(8) & 0x1f, header[9]]).toEqual([7, header[1]]);

  // The dialog finds H.264 at 720p, but the worker does not at the chosen size.
  await page.route('**/encoder.worker-*.js', async (route) => {
    const response = await route.fetch();
    const withoutH264 = `{
      const ask = VideoEncoder.isConfigSupported.bind(VideoEncoder);
      VideoEncoder.isConfigSupported = async (config) => config.codec.startsWith('avc') ? { supported: false } : ask(config);
    }`;
    await route.fulfill({ response, body: withoutH264 + (await response.text()) });
  });
  await dialog.getByRole('button', { name: 'Export another' }).click();
  await dialog.getByRole('button', { name: 'Export' }).click();
  await expect(save).toBeVisible();
  await expect(dialog).toContainText('the video is VP9');
});

test('a browser without an encoder says so, and makes a GIF of a comparison', async ({
  simulator,
  page,
}) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(globalThis, 'VideoEncoder');
  });
  await simulator.open('#/versus/retry');
  await page.getByRole('button', { name: 'Export…' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('radio', { name: 'WebM' })).toBeDisabled();
  await expect(dialog.getByTestId('export-plan')).toContainText('cannot encode video');
  await expect(dialog.getByRole('button', { name: 'Export' })).toBeDisabled();
  await dialog.getByRole('radio', { name: 'GIF' }).check();
  await choose(dialog, '360', '0');
  await dialog.getByRole('button', { name: 'Export' }).click();
  await expect(dialog.getByRole('link', { name: 'Save GIF' })).toBeVisible();
  const gif = await page.evaluate(async () => {
    const address = document.querySelector('dialog img')?.getAttribute('src') ?? '';
    const image = new Image();
    image.src = address;
    await image.decode();
    return [image.naturalWidth, image.naturalHeight];
  });
  expect(gif).toEqual([640, 360]);
});

test('an invalid export is rejected, and a cancelled one leaves nothing behind', async ({
  simulator,
  page,
}) => {
  await test.step('an invalid export is rejected with the reason', async () => {
    const dialog = await dialogAt(simulator, '#/minikafka/shrink-recover-fence/9');
    await choose(dialog, '360', 'recover', 'append');
    await expect(dialog.getByTestId('export-plan')).toContainText('comes before the first');
    await expect(dialog.getByRole('button', { name: 'Export' })).toBeDisabled();
    await dialog.getByRole('radio', { name: 'GIF' }).check();
    await choose(dialog, '360', '');
    await expect(dialog.getByTestId('export-plan')).toContainText('A GIF can be at most 1 min');
    expect(await violations(page, { within: 'dialog' })).toEqual([]);
    await dialog.getByRole('radio', { name: 'WebM' }).check();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  });

  await test.step('a cancelled export leaves nothing behind', async () => {
    const dialog = await dialogAt(simulator, '#/kafka/slow-follower/20');
    await dialog.getByLabel('Size').selectOption('360');
    const before = await page.evaluate(() => document.body.childElementCount);
    const entries = await page.evaluate(() => history.length);
    await dialog.getByRole('button', { name: 'Export' }).click();
    await expect(dialog.getByRole('progressbar')).toBeVisible();
    await expect(dialog.getByText(/% done/)).toBeVisible();
    // However often Esc is pressed, it only asks.
    for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press('Escape');
    await expect(dialog.getByRole('button', { name: 'Keep exporting' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(dialog.getByRole('progressbar')).toBeVisible();
    await page.waitForFunction((length) => history.length > length, entries);
    await page.evaluate(() => {
      history.back();
    });
    await dialog.getByRole('button', { name: 'Keep exporting' }).click();
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await dialog.getByRole('button', { name: 'Stop the export' }).click();
    await expect(dialog.getByRole('button', { name: 'Export' })).toBeFocused();
    await expect.poll(() => page.evaluate(() => document.body.childElementCount)).toBe(before);
    await expect.poll(() => page.workers().length).toBe(1);
    await page.waitForFunction(() => history.state === null);
    // The page goes on where it was, and what was chosen is kept.
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    expect(await simulator.frame()).toBe(20);
    await page.keyboard.press('v');
    await expect(dialog.getByLabel('Size')).toHaveValue('360');
  });
});
