import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { preview } from 'vite';
import { violations } from '../axe';
import { expectSuccess, record } from '../recorder';
import { expect, test } from '../simulator-page';

/** The title card, and then the stage. */
const OPENING = [
  'shrink-recover-fence',
  '--size',
  '320x180',
  '--seconds',
  '6',
  '--fps',
  '15',
  '--pace',
  '2',
];

test('a recorded video plays in the gallery, with captions and chapters', async ({
  page,
}, info) => {
  const folder = info.outputPath('films');
  expectSuccess(await record(folder, OPENING));
  expect(readFileSync(join(folder, 'shrink-recover-fence.webm')).length).toBeGreaterThan(10_000);
  expect(readdirSync(folder).sort()).toEqual([
    '.isrscope-files',
    'films.json',
    'index.html',
    'shrink-recover-fence.chapters.txt',
    'shrink-recover-fence.chapters.vtt',
    'shrink-recover-fence.md',
    'shrink-recover-fence.png',
    'shrink-recover-fence.thumbnail.png',
    'shrink-recover-fence.vtt',
    'shrink-recover-fence.webm',
  ]);
  const server = await preview({
    configFile: false,
    logLevel: 'error',
    build: { outDir: folder },
    preview: { host: '127.0.0.1', port: 0 },
  });
  const [url = ''] = server.resolvedUrls?.local ?? [];
  try {
    await page.goto(url);
    expect(await violations(page)).toEqual([]);
    // The text is part of the video already, and captions would cover it.
    await expect(page.locator('track[default]')).toHaveCount(0);
    const played = await page.evaluate(async () => {
      const video = document.querySelector('video');
      if (video === null) throw new Error('no video');
      const once = (name: string, of: Element = video): Promise<unknown> =>
        new Promise((resolve) => {
          of.addEventListener(name, resolve, { once: true });
        });
      for (const track of video.textTracks) track.mode = 'hidden';
      const waiting = [...document.querySelectorAll('track')].filter(
        ({ readyState }) => readyState !== HTMLTrackElement.LOADED,
      );
      await Promise.all(waiting.map((track) => once('load', track)));
      video.muted = true;
      video.preload = 'auto';
      await once('loadeddata');
      const seconds = 5;
      const sought = once('seeked');
      video.currentTime = seconds;
      await sought;
      const canvas = new OffscreenCanvas(video.videoWidth, video.videoHeight);
      const context = canvas.getContext('2d');
      context?.drawImage(video, 0, 0);
      const pixels = context?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
      const [captions, chapters] = [...video.textTracks].map(({ cues }) => [...(cues ?? [])]);
      return {
        size: [video.videoWidth, video.videoHeight],
        duration: video.duration,
        colours: new Set(Array.from({ length: pixels.length / 4 }, (_, at) => pixels[at * 4])).size,
        corner: [...pixels.slice(0, 3)],
        captions: (captions ?? []).map((cue) => [
          cue.startTime,
          cue.endTime,
          cue instanceof VTTCue ? cue.text : '',
        ]),
        chapters: (chapters ?? []).length,
      };
    });
    expect(played.size).toEqual([320, 180]);
    expect(played.duration).toBeCloseTo(6, 1);
    // A decoded frame: the light page's background in the corner, and letters somewhere.
    for (const value of played.corner) expect(value).toBeGreaterThan(235);
    expect(played.colours).toBeGreaterThan(20);
    expect(played.captions).toEqual([
      [
        0,
        3.51,
        expect.stringMatching(/^ISR changes and leader epochs in MiniKafka. How can a broker lack/),
      ],
      [3.51, 6, expect.stringMatching(/^[A-Z].+\.$/)],
    ]);
    expect(played.chapters).toBeGreaterThanOrEqual(1);
    await page.getByRole('button', { name: 'Both replicas are in sync' }).click();
    await expect
      .poll(() => page.evaluate(() => document.querySelector('video')?.paused))
      .toBe(false);
  } finally {
    await server.close();
  }
  // Opened as a file it has its captions too, although it may not read the file beside it.
  await page.goto(pathToFileURL(join(folder, 'index.html')).href);
  const cues = page.evaluate(async () => {
    const element = document.querySelector('track');
    if (element === null) throw new Error('no captions');
    element.track.mode = 'hidden';
    if (element.readyState !== HTMLTrackElement.LOADED)
      await new Promise((resolve) => {
        element.addEventListener('load', resolve, { once: true });
      });
    return element.track.cues?.length;
  });
  expect(await cues).toBe(2);
});
