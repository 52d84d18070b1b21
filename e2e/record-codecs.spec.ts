// What players other than a browser need of a video.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ALL_FORMATS, BufferSource, EncodedPacketSink, Input } from 'mediabunny';
import { PNG } from 'pngjs';
import { defined } from '#sim/core/testing/defined';
import { BLANK_PAGE } from './blank-page';
import { expectSuccess, record } from './recorder';
import { expect, test } from './simulator-page';

let folder: string;

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-codecs-'));
});

test.afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

async function videoOf(file: Buffer) {
  const input = new Input({ source: new BufferSource(file), formats: ALL_FORMATS });
  return defined(await input.getPrimaryVideoTrack());
}

/** The luma of each frame as it is stored, which is what a player shows if it ignores the tags. */
async function lumaOf(page: Page, file: Buffer, frames: readonly number[]) {
  const video = await videoOf(file);
  const packets = [];
  for await (const packet of new EncodedPacketSink(video).packets()) packets.push(packet);
  const { codec = '', description } = (await video.getDecoderConfig()) ?? {};
  const chunks = packets.map(({ type, data }) => ({ type, data }));
  await page.goto(`./${BLANK_PAGE}`);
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

/** Checks that a video is BT.709 in limited range, in its tags and in the corner that it shares with its poster. */
async function expectColours(
  name: string,
  file: Buffer,
  luma: Uint8Array | undefined,
): Promise<void> {
  expect(await (await videoOf(file)).getColorSpace()).toEqual({
    primaries: 'bt709',
    transfer: 'bt709',
    matrix: 'bt709',
    fullRange: false,
  });
  const [r = 0, g = 0, b = 0] = PNG.sync.read(readFileSync(join(folder, `${name}.png`))).data;
  const corner = 16 + (219 * (0.2126 * r + 0.7152 * g + 0.0722 * b)) / 255;
  expect(Math.abs((luma?.[0] ?? 0) - corner)).toBeLessThan(3);
}

test('a WebM has the colours that players expect', async ({ page }) => {
  const args = ['leader-failover', '--size', '320x180', '--seconds', '1', '--fps', '2'];
  expectSuccess(await record(folder, args));
  const file = readFileSync(join(folder, 'leader-failover.webm'));
  await expectColours('leader-failover', file, (await lumaOf(page, file, [0])).planes[0]);
});

test('an MP4 is H.264 with those colours, and a key frame does not blur a still', async ({
  page,
}) => {
  const args = ['log-truncation', '--size', '640x360', '--seconds', '6', '--format', 'mp4'];
  expectSuccess(await record(folder, args));
  const file = readFileSync(join(folder, 'log-truncation.mp4'));
  expect(await (await videoOf(file)).getCodec()).toBe('avc');
  const { planes, packets } = await lumaOf(page, file, [149, 150]);
  const [before = Uint8Array.of(), key = Uint8Array.of()] = planes;
  await expectColours('log-truncation', file, key);
  expect(packets[150]?.type).toBe('key');
  const squares = key.reduce((sum, value, at) => sum + (value - (before[at] ?? 0)) ** 2, 0);
  const decibels = 10 * Math.log10(255 ** 2 / (squares / key.length));
  expect(decibels).toBeGreaterThan(39);
});
