// What players other than a browser need of a video.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ALL_FORMATS, BufferSource, EncodedPacketSink, Input } from 'mediabunny';
import { PNG } from 'pngjs';
import { isReferenceBrowser } from '#scripts/record/reference-browser';
import { expectSuccess, record } from './recorder';
import { expect, test } from './simulator-page';

test.skip(({ browserName }) => browserName !== 'chromium', 'the recorder brings its own Chromium');
test.use({ trace: 'off' });

/** A second of a loud tone, as a speech program. */
const VOICE = `import { writeFileSync } from 'node:fs';
const header = Buffer.from('524946460000000057415645666d74201000000001000100401f0000401f0000010008006461746100000000', 'hex');
header.writeUInt32LE(8036, 4);
header.writeUInt32LE(8000, 40);
writeFileSync(process.argv[2], Buffer.concat([header, Buffer.alloc(8000).map((_, at) => 128 + 100 * Math.sin(at / 3))]));`;

let folder: string;

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-codecs-'));
});

test.afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

async function tracksOf(file: Buffer) {
  const input = new Input({ source: new BufferSource(file), formats: ALL_FORMATS });
  const [video, audio] = [await input.getPrimaryVideoTrack(), await input.getPrimaryAudioTrack()];
  if (video === null) throw new Error('there is no video track');
  return { video, audio };
}

/** The luma of each frame as it is stored, which is what a player shows if it ignores the tags. */
async function lumaOf(page: Page, file: Buffer, frames: readonly number[]) {
  const { video } = await tracksOf(file);
  const packets = [];
  for await (const packet of new EncodedPacketSink(video).packets()) packets.push(packet);
  const { codec = '', description } = (await video.getDecoderConfig()) ?? {};
  const chunks = packets.map(({ type, data }) => ({ type, data }));
  await page.goto('./');
  const planes = await page.evaluate(
    async (given) => {
      const copies: Promise<Uint8Array>[] = [];
      const copy = async (frame: VideoFrame): Promise<Uint8Array> => {
        const bytes = new Uint8Array(frame.allocationSize());
        await frame.copyTo(bytes);
        return bytes.slice(0, frame.displayWidth * frame.displayHeight);
      };
      const decoder = new VideoDecoder({
        output(frame) {
          if (given.frames.includes(frame.timestamp)) copies.push(copy(frame.clone()));
          frame.close();
        },
        error: reportError,
      });
      const { codec, description } = given;
      decoder.configure({
        codec,
        ...(description && { description }),
        hardwareAcceleration: 'prefer-software',
      });
      for (const [timestamp, chunk] of given.chunks.entries())
        decoder.decode(new EncodedVideoChunk({ ...chunk, timestamp }));
      await decoder.flush();
      return await Promise.all(copies);
    },
    { codec, description: description as Uint8Array<ArrayBuffer> | undefined, chunks, frames },
  );
  return { planes, packets };
}

for (const format of ['webm', 'mp4'])
  test(`${format} is BT.709 in limited range, in its tags and in its pixels`, async ({ page }) => {
    const args = ['leader-failover', '--size', '320x180', '--seconds', '1', '--fps', '2'];
    expectSuccess(await record(folder, [...args, '--format', format]));
    const file = readFileSync(join(folder, `leader-failover.${format}`));
    expect(await (await tracksOf(file)).video.getColorSpace()).toEqual({
      primaries: 'bt709',
      transfer: 'bt709',
      matrix: 'bt709',
      fullRange: false,
    });
    const [r = 0, g = 0, b = 0] = PNG.sync.read(
      readFileSync(join(folder, 'leader-failover.png')),
    ).data;
    const corner = 16 + (219 * (0.2126 * r + 0.7152 * g + 0.0722 * b)) / 255;
    const { planes } = await lumaOf(page, file, [0]);
    expect(Math.abs((planes[0]?.[0] ?? 0) - corner)).toBeLessThan(3);
  });

test('an MP4 with sound has AAC, and begins with its index', async () => {
  const voice = join(folder, 'voice.mjs');
  writeFileSync(voice, VOICE);
  const args = ['leader-failover', '--size', '320x180', '--seconds', '2', '--fps', '2'];
  const sound = ['--format', 'mp4', '--voice', `"${process.execPath}" "${voice}" {out}`];
  expectSuccess(await record(folder, [...args, ...sound]));
  const file = readFileSync(join(folder, 'leader-failover.mp4'));
  expect(
    file
      .toString('latin1')
      .match(/ftyp|moov|mdat/g)
      ?.slice(0, 3),
  ).toEqual(['ftyp', 'moov', 'mdat']);
  const { audio } = await tracksOf(file);
  expect(await audio?.getCodec()).toBe('aac');
  expect(await audio?.computeDuration()).toBeCloseTo(2, 1);
});

test('a key frame does not blur a still of 640x360', async ({ page }) => {
  test.skip(!isReferenceBrowser(), 'other browsers have other H.264 encoders');
  const args = ['log-truncation', '--size', '640x360', '--seconds', '6', '--format', 'mp4'];
  expectSuccess(await record(folder, args));
  const file = readFileSync(join(folder, 'log-truncation.mp4'));
  const { planes, packets } = await lumaOf(page, file, [149, 150]);
  expect(packets[150]?.type).toBe('key');
  const [before = Uint8Array.of(), key = Uint8Array.of()] = planes;
  const squares = key.reduce((sum, value, at) => sum + (value - (before[at] ?? 0)) ** 2, 0);
  const decibels = 10 * Math.log10(255 ** 2 / (squares / key.length));
  expect(decibels).toBeGreaterThan(39);
});
