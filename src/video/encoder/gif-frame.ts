import type { FrameOptions } from 'gifenc';
import { changedPixels } from './changes';
import { indexed } from './palette';

/** The palette's last entry is kept for pixels that do not change. */
const COLOURS = 255;

/** A frame of a GIF that holds only the pixels (RGBA as little-endian numbers) that differ from `before`. */
export function gifFrame(
  before: Uint32Array | null,
  pixels: Uint32Array,
): { readonly indices: Uint8Array; readonly options: Omit<FrameOptions, 'delay'> } {
  const changed = changedPixels(before, pixels);
  const { palette, indices: colours } = indexed(
    changed.map((at) => pixels[at] ?? 0),
    COLOURS,
  );
  const transparentIndex = palette.length;
  const indices = new Uint8Array(pixels.length).fill(transparentIndex);
  changed.forEach((pixel, at) => {
    indices[pixel] = colours[at] ?? transparentIndex;
  });
  return {
    indices,
    options: { palette: [...palette, [0, 0, 0]], transparent: true, transparentIndex, dispose: 1 },
  };
}
