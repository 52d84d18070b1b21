import { mean, range } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { i420Converter, tagVp9 } from './bt709';

type Colour = readonly [red: number, green: number, blue: number];

function frameOf(colours: readonly Colour[], format = 'RGBA') {
  const bytes = colours.flatMap((each) => [...(format === 'RGBA' ? each : each.toReversed()), 255]);
  const copyTo = (pixels: Int32Array) => {
    new Uint8Array(pixels.buffer).set(bytes);
    return Promise.resolve();
  };
  return { format, copyTo };
}

test.each<[string, Colour, number[]]>([
  ['black', [0, 0, 0], [16, 128, 128]],
  ['white', [255, 255, 255], [235, 128, 128]],
  ['red', [255, 0, 0], [63, 102, 240]],
  ['green', [0, 255, 0], [173, 42, 26]],
  ['blue', [0, 0, 255], [32, 240, 118]],
])('%s has the values of the standard’s colour bars', async (_, colour, expected) => {
  for (const format of ['RGBA', 'BGRX']) {
    const planes = await i420Converter(2, 2)(frameOf([colour, colour, colour, colour], format));
    expect([...planes.slice(3)]).toEqual(expected);
  }
});

test('a VP9 key frame from Firefox gets the header that Chromium writes', () => {
  const header = Buffer.from('82498342027f', 'hex');
  tagVp9(header);
  expect(header.toString('hex')).toBe('82498342427f');
});

test('every image of a series is converted by the standard’s formulas, whichever pixels change', async () => {
  const [width, height] = [6, 4];
  const level = fc.integer({ min: 0, max: 255 });
  const change = fc.tuple(fc.nat(width * height - 1), fc.tuple(level, level, level));
  const luma = ([r, g, b]: Colour) => (0.2126 * r + 0.7152 * g + 0.0722 * b) / 255;
  await fc.assert(
    fc.property(fc.array(fc.array(change)), async (series) => {
      const convert = i420Converter(width, height);
      const image = range(width * height).map((): Colour => [0, 0, 0]);
      const corners = [0, 2, 4, 12, 14, 16];
      const chroma = (channel: 0 | 2, span: number) =>
        corners.map((corner) => {
          const square = [0, 1, width, width + 1].map(
            (at) => image[corner + at] ?? ([0, 0, 0] as const),
          );
          return 128 + (224 * (mean(square, (one) => one[channel] / 255 - luma(one)) ?? 0)) / span;
        });
      for (const changes of series) {
        for (const [at, colour] of changes) image[at] = colour;
        const planes = await convert(frameOf(image));
        const exact = [
          ...image.map((one) => 16 + 219 * luma(one)),
          ...chroma(2, 1.8556),
          ...chroma(0, 1.5748),
        ];
        const errors = exact.map((value, at) => Math.abs(value - (planes[at] ?? NaN)));
        expect(Math.max(...errors)).toBeLessThan(0.51);
      }
    }),
  );
});
