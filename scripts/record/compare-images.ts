/**
 * Compares two screenshots. The recorder turns font hinting off, so one browser draws the same pixels on every machine
 * and the comparison can be strict.
 */
import pixelmatch from 'pixelmatch';

/** Opaque pixels, four bytes each (RGBA), row by row. */
export interface Image {
  readonly width: number;
  readonly height: number;
  readonly data: Uint8Array;
}

export interface Difference {
  readonly matches: boolean;
  /** The number of pixels that differ. */
  readonly count: number;
  /** The reference, faded, with the differing pixels in red. */
  readonly image: Image;
}

/** The defaults would miss a pale fill, such as that of the ISR, and take a thin line for anti-aliasing. */
const STRICT = { threshold: 0.01, includeAA: true };
/** Up to this many differing pixels are noise. */
const NOISE_PIXELS = 8;

/** Throws if the sizes differ. */
export function compareImages(reference: Image, actual: Image): Difference {
  const { width, height } = reference;
  const data = new Uint8Array(reference.data.length);
  const count = pixelmatch(reference.data, actual.data, data, width, height, STRICT);
  return { matches: count <= NOISE_PIXELS, count, image: { width, height, data } };
}
