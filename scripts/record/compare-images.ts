/**
 * Compares two screenshots. Font hinting makes a stem sharper or shifts it by a pixel, so both images are blurred a
 * little, and a pixel may take any colour that the other image has within one pixel of it. A mark that has moved by
 * three pixels, has disappeared or has changed its colour lies outside that range.
 *
 * It can miss a change between two similar digits, so the scenarios' golden texts check the numbers.
 */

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

/**
 * How far a colour channel (0 to 255) may lie outside the other image's range. Hinting only changes edges, so the
 * tolerance grows with the contrast around the pixel.
 */
const TOLERANCE = { flat: 8, perContrast: 4, edge: 64 };
/** Up to this many differing pixels are noise. */
const NOISE_PIXELS = 8;

/** Throws a RangeError if the sizes differ. */
export function compareImages(reference: Image, actual: Image): Difference {
  const { width, height } = reference;
  if (actual.width !== width || actual.height !== height) {
    throw new RangeError(
      `the reference is ${width}x${height}, but the screenshot is ${actual.width}x${actual.height}`,
    );
  }
  const [one, other] = [blur(reference), blur(actual)];
  const data = reference.data.map((value) => 192 + value / 4);
  let count = 0;
  for (let pixel = 0; pixel < width * height; pixel += 1) {
    if (isExplainedBy(one, other, pixel) && isExplainedBy(other, one, pixel)) continue;
    data.set([224, 0, 45], pixel * 4);
    count += 1;
  }
  return { matches: count <= NOISE_PIXELS, count, image: { width, height, data } };
}

/** Whether a pixel's colour lies within the range of the colours around that pixel in `other`. */
function isExplainedBy(image: Image, other: Image, pixel: number): boolean {
  for (let at = pixel * 4; at < pixel * 4 + 3; at += 1) {
    const value = image.data[at] ?? 0;
    if (value === other.data[at]) continue;
    const around = neighbours(other, pixel).map((each) => other.data[each * 4 + (at % 4)] ?? 0);
    const [least, most] = [Math.min(...around), Math.max(...around)];
    const { flat, perContrast, edge } = TOLERANCE;
    const tolerance = Math.min(edge, flat + perContrast * (most - least));
    if (value < least - tolerance || value > most + tolerance) return false;
  }
  return true;
}

/** The 3x3 pixels around a pixel. At an edge of the image, the edge repeats. */
function neighbours({ width, height }: Image, pixel: number): number[] {
  const left = pixel % width === 0 ? 0 : -1;
  const right = pixel % width === width - 1 ? 0 : 1;
  const up = pixel < width ? pixel : pixel - width;
  const down = pixel >= width * (height - 1) ? pixel : pixel + width;
  return [
    up + left,
    up,
    up + right,
    pixel + left,
    pixel,
    pixel + right,
    down + left,
    down,
    down + right,
  ];
}

function blur(image: Image): Image {
  const data = new Uint8Array(image.data.length);
  for (let pixel = 0; pixel < image.width * image.height; pixel += 1) {
    const around = neighbours(image, pixel);
    for (let channel = 0; channel < 3; channel += 1) {
      let sum = 0;
      for (const each of around) sum += image.data[each * 4 + channel] ?? 0;
      data[pixel * 4 + channel] = sum / around.length;
    }
  }
  return { width: image.width, height: image.height, data };
}
