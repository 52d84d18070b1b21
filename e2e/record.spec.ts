import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { PNG } from 'pngjs';
import { preview } from 'vite';
import { isReferenceBrowser } from '#scripts/record/reference-browser';
import { violations } from './axe';
import { expectSuccess, NO_SIGINT, record as recordTo, type RecorderResult } from './recorder';
import { expect, test } from './simulator-page';

test.skip(({ browserName }) => browserName !== 'chromium', 'the recorder brings its own Chromium');
test.use({ trace: 'off' });
// One after the other: each has a browser of its own, and two write to one folder of reports.
test.describe.configure({ mode: 'default' });

let folder: string;

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-videos-'));
});

test.afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Runs the recorder with the test's own output folder. */
function record(args: readonly string[], stopAt?: RegExp): Promise<RecorderResult> {
  return recordTo(folder, args, stopAt);
}

const SHORT = ['shrink-recover-fence', '--size', '320x180', '--seconds', '6', '--fps', '15'];
/** The title card, and then the stage. */
const OPENING = [...SHORT, '--pace', '2'];

test('two recordings of a scenario are identical, byte for byte', async () => {
  // At this pace, the six seconds include the first record's journey.
  const args = ['slow-follower', ...SHORT.slice(1), '--pace', '3'];
  const videos: Buffer[] = [];
  while (videos.length < 2) {
    expectSuccess(await record(args));
    videos.push(readFileSync(join(folder, 'slow-follower.webm')));
  }
  expect(videos[0]?.equals(videos[1] ?? Buffer.alloc(0))).toBe(true);
});

test('a talk is one video that plays, the same every time', async ({ page }) => {
  const list = join(folder, 'talk.playlist.json');
  const items = ['log-truncation', 'leader-failover'].map((scenarioId) => ({
    modelId: 'kafka',
    scenarioId,
    beat: 'start',
  }));
  writeFileSync(
    list,
    JSON.stringify({
      title: 'A talk',
      items: [{ slide: 'section', heading: 'Faults' }, ...items],
    }),
  );
  const videos: Buffer[] = [];
  while (videos.length < 2) {
    expectSuccess(
      await record([list, '--join', '--size', '320x180', '--length', '60', '--fps', '1']),
    );
    videos.push(readFileSync(join(folder, 'talk.playlist.webm')));
  }
  expect(videos[0]?.equals(videos[1] ?? Buffer.alloc(0))).toBe(true);

  await page.goto(pathToFileURL(join(folder, 'index.html')).href);
  const talk = page.getByRole('article', { name: 'A talk' });
  await expect(talk.getByRole('button')).toHaveText(['Faults', /\S/, /\S/]);
  await talk.getByRole('button').last().click();
  const video = talk.locator('video');
  await expect
    .poll(() => video.evaluate((one: HTMLVideoElement) => one.currentTime))
    .toBeGreaterThan(7);
  expect(await video.evaluate((one: HTMLVideoElement) => one.duration)).toBeCloseTo(60, 1);
});

test('a recorded video plays in the gallery, with captions and chapters', async ({ page }) => {
  expectSuccess(await record(OPENING));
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

test('MP4 and GIF files are valid, and the GIF stores each distinct frame once', async () => {
  for (const format of ['mp4', 'gif']) {
    const result = await record([...SHORT, '--seconds', '8', '--format', format]);
    expectSuccess(result);
    if (isReferenceBrowser()) expect(result.text).not.toContain('VP9');
  }
  const mp4 = readFileSync(join(folder, 'shrink-recover-fence.mp4'));
  expect(mp4.subarray(4, 8).toString()).toBe('ftyp');
  const gif = readFileSync(join(folder, 'shrink-recover-fence.gif'));
  expect(gif.subarray(0, 6).toString()).toBe('GIF89a');
  // Eight seconds without motion: the title, then the first step.
  expect(gif.toString('latin1').split('\x21\xf9\x04')).toHaveLength(3);
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toMatch(/<video[^]*<img/);
});

test('a clip takes its steps by name, and can show the stage alone', async () => {
  const clip = ['shrink-recover-fence', '--fps', '2', '--stage-alone', '--from', 'append'];
  const unknown = await record([...clip, '--to', 'shrunk']);
  expect(unknown.code).toBe(1);
  expect(unknown.text).toContain('“start”, “append”, “shrink”');
  expectSuccess(await record([...clip, '--to', 'shrink']));
  const name = join(folder, 'shrink-recover-fence.append-to-shrink.stage');
  expect(PNG.sync.read(readFileSync(`${name}.png`))).toMatchObject({ width: 1280, height: 540 });
  expect(readFileSync(`${name}.chapters.vtt`, 'utf8').match(/-->/g)).toHaveLength(2);
});

test('an MP4 that falls back to VP9 says so', async () => {
  test.skip(!isReferenceBrowser(), 'other browsers may also encode H.264 in hardware');
  const browser = join(folder, 'without-h264');
  const script = `#!/bin/sh\nexec /usr/bin/chromium "$@" --disable-features=OpenH264SoftwareEncoder\n`;
  writeFileSync(browser, script, { mode: 0o755 });
  const args = [...SHORT, '--seconds', '1', '--format', 'mp4'];
  const result = await recordTo(folder, args, undefined, { CHROMIUM_PATH: browser });
  expectSuccess(result);
  expect(readFileSync(join(folder, 'shrink-recover-fence.mp4'), 'latin1')).toContain('vp09');
  expect(result.text).toContain('the video is VP9');
});

test('a stopped recording leaves no file behind', async () => {
  test.skip(process.platform === 'win32', NO_SIGINT);
  const long = ['slow-follower', '--size', '320x180', '--fps', '60'];
  const stopped = await record(long, /frame \d+ of \d+, \d+ %/);
  expect(stopped.text).toContain('stopped');
  expect(stopped.code).toBe(130);
  expect(readdirSync(folder)).toEqual([]);
});

/** Runs in the recorded page and makes every frame from the second on fail. */
const BREAKS = `const look = setInterval(() => {
  const recording = window.isrscopeFilm;
  if (recording === undefined) return;
  clearInterval(look);
  const paint = recording.paint.bind(recording);
  recording.paint = (shown) => {
    if (shown.position > 1) throw new Error('broken on purpose');
    return paint(shown);
  };
}, 1);`;

test('a failure names scenario, video frame and frame, and leaves no file behind', async () => {
  const broken = mkdtempSync(join(tmpdir(), 'isrscope-broken-'));
  try {
    cpSync('dist', broken, { recursive: true });
    writeFileSync(join(broken, 'breaks.js'), BREAKS);
    const index = readFileSync('dist/index.html', 'utf8');
    const program = '<script type="module" src="./breaks.js"></script></body>';
    writeFileSync(join(broken, 'index.html'), index.replace('</body>', program));
    const args = ['shrink-recover-fence', '--size', '320x180', '--fps', '4', '--pace', '10'];
    // Of the same option the last one counts.
    const { code, text } = await record([...args, '--built', broken]);
    expect(code).toBe(1);
    expect(text).toMatch(
      /record: shrink-recover-fence: video frame \d+ \(frame 2 of the run\): .*broken on purpose/,
    );
    expect(readdirSync(folder)).toEqual([]);
  } finally {
    rmSync(broken, { recursive: true, force: true });
  }
});

test('a wrong name or option is explained', async () => {
  const unknown = await record(['no-such-scenario']);
  expect(unknown.code).toBe(1);
  expect(unknown.text).toContain('no scenario “no-such-scenario”');
  const size = await record(['--size', '641x360']);
  expect(size.code).toBe(2);
  expect(size.text).toContain('width is 641; it has to be even');
});

test('the stage matches its reference screenshots', async () => {
  test.skip(!isReferenceBrowser(), 'the references are those of Debian’s Chromium');
  expectSuccess(await record(['--check']));
});

test('--update adds a reference for a scenario that has none, and a difference is reported', async () => {
  const list = join(folder, 'references.json');
  const args = ['session-timeout-versus-lag-time', '--check', '--pictures', folder];
  writeFileSync(list, '[]');
  const missing = await record(args);
  expect(missing.code).toBe(1);
  expect(missing.text).toContain('session-timeout-versus-lag-time has no reference screenshot');

  expectSuccess(await record([...args, '--update']));
  expect(readdirSync(folder).sort()).toEqual([
    'references.json',
    'session-timeout-versus-lag-time.png',
  ]);
  expectSuccess(await record(args));

  writeFileSync(list, readFileSync(list, 'utf8').replace(/"position": \d+/, '"position": 0'));
  const { code, text } = await record(args);
  expect(code).toBe(1);
  expect(text).toContain('Screenshots compared: 1, different: 1');
  const [, image = ''] =
    /session-timeout-versus-lag-time: \d+ pixels differ, see (\S+)/.exec(text) ?? [];
  expect(readFileSync(image).subarray(1, 4).toString()).toBe('PNG');
});

test('a comparison and a lesson file are recorded, and the lesson’s text stays text', async () => {
  const markup = '<u>x</u>';
  const file = join(folder, 'markup.lesson.json');
  const step = { name: `${markup}\u001b[31m`, text: `${markup} --> & more.` };
  const entries = [
    {
      command: { type: 'produce', acks: '1', values: [markup] },
      beat: { label: 'write', ...step },
    },
  ];
  const start = { label: 'start', ...step };
  writeFileSync(
    file,
    JSON.stringify({ title: markup, summary: markup, modelId: 'minikafka', start, steps: entries }),
  );
  const small = ['--size', '320x180', '--fps', '1', '--pace', '10', '--format', 'mp4'];
  expectSuccess(await record(['versus/retry', file, ...small]));
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  expect(read('versus-retry.mp4')).toContain('ftyp');
  expect(read('versus-retry.vtt')).toContain(
    'The write of “a” is acknowledged in MiniKafka, but is still waiting in Kafka.',
  );
  expect(read('markup.lesson.vtt')).toContain('&lt;u&gt;x&lt;/u&gt; --&gt; &amp; more.');
  expect(read('index.html')).toContain('&lt;u&gt;x&lt;/u&gt;');
  const texts = ['index.html', 'markup.lesson.vtt', 'markup.lesson.md'].map(read);
  expect(texts.join().replaceAll('\n', '')).not.toMatch(/<u>|\p{Cc}/u);
});
