/** A video's sound: one channel of 16-bit samples, which are read from disk a second at a time. */
import { closeSync, openSync, readSync } from 'node:fs';
import { linesOf } from '../../../src/video/layout/captions';
import type { Shot } from '../../../src/video/layout/script';

export const SAMPLE_RATE = 48_000;
export const SAMPLE_BYTES = 2;

/** For each line of a video by its id, the file with its samples and its length. */
export type Speech = ReadonlyMap<string, { readonly file: string; readonly ms: number }>;

interface Soundtrack {
  readonly sampleRate: number;
  /** Each item is one second long, and the last one ends with the picture. */
  readonly seconds: Iterable<Buffer>;
}

/** A line starts with the first video frame that shows its caption. */
export function soundtrackOf(
  shots: readonly Shot[],
  speech: Speech,
  { frames, fps }: { frames: number; fps: number },
): Soundtrack {
  const bytesIn = (seconds: number): number => Math.round(seconds * SAMPLE_RATE) * SAMPLE_BYTES;
  const clips = linesOf(shots).flatMap(({ id, fromMs }) => {
    const clip = speech.get(id);
    const start = bytesIn(Math.ceil((fromMs * fps) / 1_000) / fps);
    return clip === undefined
      ? []
      : [{ file: clip.file, start, end: start + bytesIn(clip.ms / 1_000) }];
  });
  function* seconds(): Generator<Buffer> {
    const total = bytesIn(frames / fps);
    for (let from = 0; from < total; from += bytesIn(1)) {
      const second = Buffer.alloc(Math.min(bytesIn(1), total - from));
      for (const { file, start, end } of clips) {
        const first = Math.max(from, start);
        const length = Math.min(from + second.length, end) - first;
        if (length <= 0) continue;
        const handle = openSync(file, 'r');
        readSync(handle, second, first - from, length, first - start);
        closeSync(handle);
      }
      yield second;
    }
  }
  return { sampleRate: SAMPLE_RATE, seconds: seconds() };
}
