import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expectSuccess, record } from './recorder';
import { expect, test } from './simulator-page';

const SMALL = ['--size', '320x180', '--fps', '3'];
const LESSON = {
  id: 'my-writes',
  title: 'Writes',
  summary: 'Who has it?',
  modelId: 'minikafka',
  start: { label: 'start', text: 'The ISR is full.' },
  steps: ['a', 'b'].map((value) => ({
    command: { type: 'produce', acks: '1', values: [value] },
    beat: { label: value, text: `Send “${value}”.` },
  })),
};

let folder: string;
let out: string;

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-speech-'));
  out = join(folder, 'films');
});

test.afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

function saved(name: string, content: object): string {
  writeFileSync(join(folder, name), JSON.stringify(content));
  return join(folder, name);
}

function run(program: string, ...args: string[]): Buffer {
  return execFileSync(program, ['-v', 'error', ...args], { maxBuffer: Infinity });
}

/** Checks that the sound starts with each subtitle, stops where they pause, and lasts as long as the picture. */
function expectInSync(id: string, format: string): { seconds: number; text: string }[] {
  const file = join(out, `${id}.${format}`);
  const [picture = 0, sound = 0] = ['v', 'a'].map((stream) => {
    const json = run('ffprobe', '-select_streams', stream, '-show_packets', '-of', 'json', file);
    const { packets } = JSON.parse(json.toString()) as {
      packets: { pts_time: string; duration_time: string }[];
    };
    return Math.max(...packets.map((one) => Number(one.pts_time) + Number(one.duration_time)));
  });
  expect(Math.abs(picture - sound)).toBeLessThan(0.08);
  const samples = run('ffmpeg', '-i', file, '-ar', '8000', '-f', 'u8', '-');
  const isAudible = (from: number, to: number): boolean =>
    samples.subarray(from * 8_000, to * 8_000).some((value) => Math.abs(value - 128) > 4);
  const vtt = readFileSync(join(out, `${id}.vtt`), 'utf8');
  return [...vtt.matchAll(/00:00:(\S+) --> 00:00:(\S+)\n(.*)/g)].map(
    ([, start, end, text = ''], at, all) => {
      const [from, to] = [Number(start), Number(end)];
      const next = Number(all[at + 1]?.[1] ?? sound);
      expect(isAudible(from, from + 0.6), text).toBe(true);
      if (next > to) expect(isAudible(next - 0.1, next - 0.02), text).toBe(false);
      expect(next - to).toBeLessThan(3);
      return { seconds: to - from, text };
    },
  );
}

test('a talk is one MP4 that speaks its slides and its lesson, and plays in the gallery', async ({
  page,
}) => {
  const items = [
    { slide: 'title', heading: 'Welcome' },
    { modelId: 'minikafka', scenarioId: LESSON.id, beat: 'start' },
    { slide: 'summary', heading: 'Remember', text: 'Use acks=all.' },
  ];
  const talk = saved('talk.json', { title: 'A talk', items, lessons: [LESSON] });
  const voice = ['--voice', 'espeak-ng --stdin -w {out}'];
  expectSuccess(await record(out, [talk, '--join', '--format', 'mp4', ...voice, ...SMALL]));
  expect(expectInSync('talk.playlist', 'mp4').map(({ text }) => text)).toEqual([
    'Welcome.',
    'The ISR is full.',
    'Remember.',
    'Use acks=all.',
  ]);
  expect(readFileSync(join(out, 'talk.playlist.chapters.txt'), 'utf8')).toMatch(
    /^0:00 Welcome · .* · Remember\n$/,
  );
  const file = readFileSync(join(out, 'talk.playlist.mp4'), 'latin1');
  expect(file.match(/ftyp|moov|mp4a|mdat/g)?.slice(0, 4)).toEqual(['ftyp', 'moov', 'mp4a', 'mdat']);

  await page.goto(pathToFileURL(join(out, 'index.html')).href);
  const listed = page.getByRole('article', { name: 'A talk' });
  await expect(listed.getByRole('button')).toHaveText(['Welcome', /\S/, 'Remember']);
  await listed.getByRole('button').last().click();
  const seconds = listed.locator('video').evaluate((video: HTMLVideoElement) => video.currentTime);
  expect(await seconds).toBeGreaterThan(1);
});

test('recordings are named in the script, reported if missing, and read as people save them', async () => {
  const args = [
    saved('writes.json', LESSON),
    '--audio',
    folder,
    '--vertical',
    '--size',
    '180x320',
    '--fps',
    '3',
  ];
  const items = [{ modelId: 'kafka', scenarioId: 'invent-copies-one', beat: 'outcome' }];
  const talkWithFigure = saved('talk.json', { title: 'A talk', items });
  const script = await record(out, [saved('writes.json', LESSON), talkWithFigure, '--script']);
  expectSuccess(script);
  expect(script.text).toMatch(/\bstart\.wav\nThe ISR is full\./);
  expect(script.text.match(/^\S*\btitle\.wav$/gm)).toHaveLength(2);
  const tone = (seconds: number, ...options: string[]): Buffer =>
    run('ffmpeg', '-f', 'lavfi', '-i', `sine=d=${seconds}`, ...options);
  tone(3, '-ac', '2', '-ar', '96000', '-c:a', 'pcm_s24le', join(folder, 'title.wav'));
  // The silence around this one is trimmed, apart from 0.15 s.
  tone(
    1.85,
    '-af',
    'adelay=2000,apad=pad_dur=2',
    '-ar',
    '8000',
    '-c:a',
    'pcm_f32le',
    join(folder, 'start.wav'),
  );
  const missing = await record(out, args);
  expect(missing.code).toBe(1);
  expect(missing.text).toMatch(/missing.*\n.*\ba.wav\n.*\bb.wav\n.*\bclosing.wav/);
  expect(existsSync(out)).toBe(false);

  // A program that writes to a pipe cannot fill in the lengths, and leaves them at their maximum or at zero.
  writeFileSync(join(folder, 'a.wav'), tone(7, '-f', 'wav', '-'));
  const streamed = tone(2, '-f', 'wav', '-');
  for (const at of [4, streamed.indexOf('data') + 4]) streamed.writeUInt32LE(0, at);
  writeFileSync(join(folder, '04-b.wav'), streamed);
  tone(3, join(folder, '5.mp3'));
  expectSuccess(await record(out, args));
  const cues = expectInSync('writes.lesson.vertical', 'webm');
  // Each card has two sentences.
  const lines = [
    [0, 2],
    [2, 3],
    [3, 4],
    [4, 5],
    [5, 7],
  ].map((range) => cues.slice(...range));
  expect(
    lines.map((line) => line.reduce((sum, { seconds }) => sum + seconds, 0).toFixed(1)),
  ).toEqual(['3.0', '2.0', '7.0', '2.0', '3.0']);
});

test('a failing speech program is reported before any frame is rendered', async () => {
  const { code, text } = await record(out, [
    'leader-failover',
    '--voice',
    'espeak-ng -v zzz -w {out}',
  ]);
  expect(code).toBe(1);
  expect(text).toContain('The speech program “espeak-ng” failed');
  expect(existsSync(out)).toBe(false);
});

test('AAC is read, and the command that is given for a lossless M4A makes it readable', async () => {
  const args = [saved('writes.json', LESSON), '--audio', folder, '--seconds', '3', ...SMALL];
  const tone = ['-f', 'lavfi', '-i', 'sine=d=2'];
  run('ffmpeg', ...tone, join(folder, '01.aac'));
  run('ffmpeg', ...tone, '-c:a', 'alac', join(folder, '02.m4a'));
  const { code, text } = await record(out, args);
  expect(code).toBe(1);
  expect(text).toMatch(/02.m4a has no sound.*Apple Lossless/);
  run('ffmpeg', ...(/ffmpeg (-i) "(.+)" "(.+)"/.exec(text)?.slice(1) ?? []));
  expectSuccess(await record(out, args));
});
