import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { beginningOf } from '../../src/video/layout/frames';
import { shotsOf } from '../../src/video/layout/pacing';
import { SCRIPT } from '../../src/video/layout/testing/script';
import { writeJoinedVideo, type Join } from './join';
import type { JoinTask } from './join-videos';

// The library warns if two of its builds are loaded, so the test uses the recorder's.
const BUNDLE = resolve('node_modules/mediabunny/dist/bundles/mediabunny.min.mjs');
const media = (await import(pathToFileURL(BUNDLE).href)) as JoinTask['media'];

const FPS = 3;
const FRAMES = 13;
/** The frame header of a VP9 key frame. */
const KEY_FRAME = [0x82, 0x49, 0x83, 0x42, 0x00, 0x13, 0xf0, 0x0b, 0x36];

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-join-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** Writes a video whose packets end in `mark`, and its poster. */
async function writePart(id: string, mark: number, section: string | null) {
  const target = new media.BufferTarget();
  const output = new media.Output({ format: new media.WebMOutputFormat(), target });
  const source = new media.EncodedVideoPacketSource('vp9');
  output.addVideoTrack(source, { frameRate: FPS });
  await output.start();
  const decoderConfig = { codec: 'vp09.00.10.08', codedWidth: 320, codedHeight: 180 };
  for (let frame = 0; frame < FRAMES; frame += 1) {
    const data = Uint8Array.of(...KEY_FRAME, mark);
    await source.add(new media.EncodedPacket(data, 'key', frame / FPS, 1 / FPS), { decoderConfig });
  }
  await output.finalize();
  writeFileSync(join(folder, `${id}.webm`), new Uint8Array(target.buffer ?? new ArrayBuffer(0)));
  writeFileSync(join(folder, `${id}.png`), id);
  const script = { ...SCRIPT, scenario: { ...SCRIPT.scenario, number: String(mark), title: id } };
  const shots = beginningOf(shotsOf(script, 1), 4_400);
  return {
    id,
    file: join(folder, `${id}.webm`),
    script,
    shots,
    section,
    ms: (FRAMES * 1_000) / FPS,
  };
}

async function joinOf(): Promise<Join> {
  return {
    id: 'all',
    title: 'The <course>',
    folder,
    thumbnail: new Uint8Array(),
    parts: [await writePart('one', 1, null), await writePart('two', 2, 'Faults')],
    format: 'webm',
    fps: FPS,
    mediabunny: BUNDLE,
    signal: new AbortController().signal,
    onProgress: () => undefined,
  };
}

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

test('a joined video has every frame of its parts in order, and the same bytes every time', async () => {
  const task = await joinOf();
  await writeJoinedVideo(task);
  const bytes = readFileSync(join(folder, 'all.webm'));
  const input = new media.Input({ source: new media.BufferSource(bytes), formats: [media.WEBM] });
  const [track] = await input.getVideoTracks();
  if (track === undefined) throw new Error('there is no video track');
  const packets = [];
  for await (const { data, timestamp } of new media.EncodedPacketSink(track).packets()) {
    packets.push([data.at(-1), Math.round(timestamp * FPS)]);
  }
  expect(packets).toEqual(Array.from({ length: 2 * FRAMES }, (_, at) => [at < FRAMES ? 1 : 2, at]));
  await writeJoinedVideo(task);
  expect(readFileSync(join(folder, 'all.webm')).equals(bytes)).toBe(true);
});

test('its chapters, captions and transcript count from its start', async () => {
  const { entry } = await writeJoinedVideo(await joinOf());
  expect(entry.chapters.map(({ label }) => label)).toEqual(['1 one', 'Faults: 2 two']);
  expect(read('all.chapters.vtt')).toContain('00:00:04.333 --> 00:00:08.667\nFaults: 2 two');
  expect(read('all.vtt')).toContain(
    '00:00:03.000 --> 00:00:04.333\nThree brokers.\n\n00:00:04.333 --> 00:00:07.333\ntwo. What a video does.',
  );
  expect(read('all.md').match(/^#.*/gm)).toEqual([
    '# The &lt;course&gt;',
    '## 1 one (0:00)',
    '### start (0:00)',
    '## 2 two (0:04)',
    '### start (0:04)',
  ]);
});

test('a stopped join leaves only the parts', async () => {
  const stop = new AbortController();
  const onProgress = (frames: number): void => {
    if (frames > FRAMES) stop.abort(new Error('stopped'));
  };
  const task = { ...(await joinOf()), signal: stop.signal, onProgress };
  await expect(writeJoinedVideo(task)).rejects.toThrow('stopped');
  expect(readdirSync(folder).sort()).toEqual(['one.png', 'one.webm', 'two.png', 'two.webm']);
});
