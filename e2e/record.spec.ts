import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { PNG } from 'pngjs';
import { expectSuccess, NO_SIGINT, record as recordTo, type RecorderResult } from './recorder';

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

test('a GIF stores each distinct frame once', async () => {
  expectSuccess(await record([...SHORT, '--seconds', '8', '--format', 'gif']));
  const gif = readFileSync(join(folder, 'shrink-recover-fence.gif'));
  expect(gif.subarray(0, 6).toString()).toBe('GIF89a');
  // Eight seconds without motion: the title, then the first step.
  expect(gif.toString('latin1').split('\x21\xf9\x04')).toHaveLength(3);
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toContain('<img');
});

test('a clip takes its steps by name, and can show the stage alone', async () => {
  const clip = ['shrink-recover-fence', '--fps', '1', '--stage-alone', '--from', 'append'];
  const unknown = await record([...clip, '--to', 'shrunk']);
  expect(unknown.code).toBe(1);
  expect(unknown.text).toContain('“start”, “append”, “shrink”');
  expectSuccess(await record([...clip, '--to', 'shrink']));
  const name = join(folder, 'shrink-recover-fence.append-to-shrink.stage');
  expect(PNG.sync.read(readFileSync(`${name}.png`))).toMatchObject({ width: 1280, height: 540 });
  expect(readFileSync(`${name}.chapters.vtt`, 'utf8').match(/-->/g)).toHaveLength(2);
});

test('a stopped recording leaves no file behind', async () => {
  test.skip(process.platform === 'win32', NO_SIGINT);
  const long = ['slow-follower', '--size', '320x180', '--fps', '60'];
  const stopped = await record(long, /frame \d+ of \d+, \d+ %/);
  expect(stopped.text).toContain('stopped');
  expect(stopped.code).toBe(130);
  expect(readdirSync(folder)).toEqual([]);
});

// The references are those of Debian's Chromium. Other browsers draw text differently.
test('the stage matches its reference screenshots', async () => {
  expectSuccess(await record(['--check']));
});

test('without H.264, a comparison and a lesson file become VP9, and the lesson’s text stays text', async () => {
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
  const browser = join(folder, 'without-h264');
  const script = `#!/bin/sh\nexec /usr/bin/chromium "$@" --disable-features=OpenH264SoftwareEncoder\n`;
  writeFileSync(browser, script, { mode: 0o755 });
  const result = await recordTo(folder, ['versus/retry', file, ...small], undefined, {
    CHROMIUM_PATH: browser,
  });
  expectSuccess(result);
  expect(result.text).toContain('the video is VP9');
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  expect(read('versus-retry.mp4')).toContain('vp09');
  expect(read('versus-retry.vtt')).toContain(
    'The write of “a” is acknowledged in MiniKafka, but is still waiting in Kafka.',
  );
  expect(read('markup.lesson.vtt')).toContain('&lt;u&gt;x&lt;/u&gt; --&gt; &amp; more.');
  expect(read('index.html')).toContain('&lt;u&gt;x&lt;/u&gt;');
  const texts = ['index.html', 'markup.lesson.vtt', 'markup.lesson.md'].map(read);
  expect(texts.join().replaceAll('\n', '')).not.toMatch(/<u>|\p{Cc}/u);
});
