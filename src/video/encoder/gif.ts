import { GIFEncoder } from 'gifenc';
import { gifFrame } from './gif-frame';
import type { VideoOptions, Writer } from './protocol';

/** The longest that a picture of a GIF can stand, in ms. */
const LONGEST_MS = 655_350;

/** Begins an animated GIF that repeats for ever. Each picture holds only what is not as in the one before. */
export function beginGif({ width, height, fps }: VideoOptions): Writer {
  const gif = GIFEncoder();
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('it gives no canvas');
  let before: Uint32Array | null = null;
  return {
    add: (picture, count) => {
      context.drawImage(picture, 0, 0);
      picture.close();
      const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
      const { indices, options } = gifFrame(before, pixels);
      before = pixels;
      const delay = Math.min(LONGEST_MS, (count * 1_000) / fps);
      gif.writeFrame(indices, width, height, { ...options, delay });
      return Promise.resolve();
    },
    finish: () => {
      gif.finish();
      const bytes = gif.bytes();
      return Promise.resolve(
        bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.byteLength) as ArrayBuffer,
      );
    },
  };
}
