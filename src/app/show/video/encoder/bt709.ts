/**
 * Converts images to BT.709 in limited range, which is what a player assumes if it ignores a video's tags. A browser that is
 * given RGB may choose the full range, and such a player then shows every light grey as white.
 */

export const BT709 = {
  primaries: 'bt709',
  transfer: 'bt709',
  matrix: 'bt709',
  fullRange: false,
} as const;

/** The weights of red, green and blue in 65,536ths. Luma spans 219 of 255 levels, and chroma 224. */
const Y = { r: 11_966, g: 40_254, b: 4_064 };
const U = { r: -6_596, g: -22_189, b: 28_785 };
const V = { r: 28_784, g: -26_145, b: -2_639 };

/**
 * Sets the colour space in a VP9 key frame of profile 0, which has it in the first three bits after its sync code. Firefox leaves
 * it unknown, and FFmpeg then takes BT.601 whatever the container says.
 */
export function tagVp9(keyFrame: Uint8Array): void {
  keyFrame[4] = ((keyFrame[4] ?? 0) & 0b0001_1111) | 0b0100_0000;
}

/** Returns a function from a frame of an image to its I420 planes. The next call reuses the result. Both sizes are even. */
export function i420Converter(width: number, height: number) {
  const planes = new Uint8Array(width * height * 1.5);
  // The planes begin black, as the pixels do.
  planes.fill(16).fill(128, width * height);
  let [pixels, before] = [new Int32Array(width * height), new Int32Array(width * height)];
  return async (frame: {
    readonly format: string | null;
    copyTo(pixels: Int32Array): Promise<unknown>;
  }): Promise<Uint8Array> => {
    const { format } = frame;
    if (!/^(RGB|BGR)/.test(format ?? '')) throw new Error(`it gives an image as ${format}`);
    [pixels, before] = [before, pixels];
    await frame.copyTo(pixels);
    const redShift = format?.startsWith('RGB') ? 0 : 16;
    for (let row = 0; row < height; row += 2)
      convertChanges(pixels, before, planes, width, row * width, redShift);
    return planes;
  };
}

/** Converts the two rows that begin at the pixel `from`. Most squares of four pixels are as before, and comparing is cheaper. */
function convertChanges(
  pixels: Int32Array,
  before: Int32Array,
  planes: Uint8Array,
  width: number,
  from: number,
  redShift: number,
): void {
  const area = pixels.length;
  for (let at = from, below = from + width; at < from + width; at += 2, below += 2) {
    const isSame =
      pixels[at] === before[at] &&
      pixels[at + 1] === before[at + 1] &&
      pixels[below] === before[below] &&
      pixels[below + 1] === before[below + 1];
    if (isSame) continue;
    let red = 0;
    let green = 0;
    let blue = 0;
    for (let corner = 0; corner < 4; corner += 1) {
      const index = (corner < 2 ? at : below) + (corner & 1);
      const pixel = pixels[index] ?? 0;
      const r = (pixel >> redShift) & 0xff;
      const g = (pixel >> 8) & 0xff;
      const b = (pixel >> (16 - redShift)) & 0xff;
      planes[index] = 16 + ((Y.r * r + Y.g * g + Y.b * b + 0x8000) >> 16);
      red += r;
      green += g;
      blue += b;
    }
    const chroma = area + (from >> 2) + ((at - from) >> 1);
    planes[chroma] = 128 + ((U.r * red + U.g * green + U.b * blue + 0x20000) >> 18);
    planes[chroma + (area >> 2)] = 128 + ((V.r * red + V.g * green + V.b * blue + 0x20000) >> 18);
  }
}
