/** The five shapes that every mark is made of. Their coordinates count from the mark's own position. */
import type { Box, Point } from '../../../ui/layout/geometry';
import { textWidth, type Font } from '../../../ui/layout/text';
import type { Tone } from '../content/content';

/** The name of a colour in theme.css. */
export type Colour = string;

interface Paint {
  readonly fill?: Colour | undefined;
  readonly fillOpacity?: number | undefined;
  readonly stroke?: Colour | undefined;
  readonly strokeWidth?: number | undefined;
  readonly dash?: string | undefined;
}

export interface Text extends Point, Paint {
  readonly kind: 'text';
  readonly text: string;
  readonly size: number;
  readonly weight: 500 | 600 | 700;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly mono?: boolean | undefined;
  /** The width that the design gives the text. Tests check that every wording fits. */
  readonly room?: number | undefined;
}

export type Shape =
  | Text
  | (Paint & Box & { readonly kind: 'rect'; readonly radius: number })
  /** An arc that begins at the top. */
  | (Paint & Point & { readonly kind: 'ring'; readonly radius: number; readonly share: number })
  | (Paint & { readonly kind: 'line'; readonly points: readonly Point[]; readonly radius: number })
  | (Paint &
      Point & {
        readonly kind: 'glyph';
        readonly d: string;
        readonly size: number;
        readonly angle: number;
      });

export const ORIGIN: Point = { x: 0, y: 0 };

/** Paths in a square of 24 around the origin. */
const GLYPHS = {
  check: 'M-7 .5l4.5 4.5L7-4.5',
  cross: 'M-6-6L6 6M6-6L-6 6',
  pause: 'M-3.5-6V6M3.5-6V6',
  clock: 'M0-5v5l3 2M0-8.5a8.5 8.5 0 1 0 .01 0',
  cut: 'M-4-3L8 6M-4 3L8-6M-6-7.5a2.5 2.5 0 1 0 .01 0M-6 2.5a2.5 2.5 0 1 0 .01 0',
  arrow: 'M-7 0H7M1-6l6 6-6 6',
  chevron: 'M-3-6l6 6-6 6',
  crown: 'M-8-4l4.5 4L0-6l3.5 6L8-4 6.2 6H-6.2z',
  hexagon: 'M0-10.3l8.9 5.15v10.3L0 10.3l-8.9-5.15v-10.3z',
  envelope: 'M-8-6H8V6H-8zM-8-5L0 1l8-6',
  heartbeat: 'M-9 0h3.5l3-6.5 5 13 3-6.5H9',
  disk: 'M-8-6a8 3 0 0 0 16 0 8 3 0 0 0-16 0V6a8 3 0 0 0 16 0V-6',
};

export type Glyph = keyof typeof GLYPHS;

export function rect({ x, y, width, height }: Box, radius: number, paint: Paint): Shape {
  return { kind: 'rect', x, y, width, height, radius, ...paint };
}

export function disc({ x, y }: Point, radius: number, paint: Paint): Shape {
  return rect(
    { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
    radius,
    paint,
  );
}

/** A ring that is filled to `share`, on a pale one. */
export function ring(radius: number, share: number, strokeWidth: number): Shape[] {
  return [
    disc(ORIGIN, radius, { stroke: 'socket', strokeWidth }),
    {
      kind: 'ring',
      ...ORIGIN,
      radius,
      share,
      strokeWidth,
      stroke: share < 1 ? 'warn-mark' : 'bad-mark',
    },
  ];
}

export function line(points: readonly Point[], paint: Paint, radius = 0): Shape {
  return { kind: 'line', points, radius, ...paint };
}

export function glyph(name: Glyph, { x, y }: Point, size: number, paint: Paint, angle = 0): Shape {
  return { kind: 'glyph', d: GLYPHS[name], x, y, size, angle, strokeWidth: 2.6, ...paint };
}

/** `y` is the middle of the line. */
export function text(words: string, { x, y }: Point, size: number, look: Partial<Text> = {}): Text {
  return {
    kind: 'text',
    text: words,
    x,
    y,
    size,
    fill: 'ink',
    weight: 600,
    anchor: 'start',
    ...look,
  };
}

export function centred(words: string, at: Point, size: number, fill: Colour, room?: number): Text {
  return text(words, at, size, { fill, weight: 700, anchor: 'middle', room });
}

/** A broker's number is always in a circle. */
export function chip(broker: number, at: Point, radius: number, fill = 'ink'): Shape[] {
  const digits = `${broker}`.length;
  return [
    disc(at, radius, { fill }),
    centred(`${broker}`, at, radius * (digits === 1 ? 1.3 : 2.7 / digits), 'on-ink'),
  ];
}

export function epochColour(epoch: number | null): Colour {
  return epoch === null ? 'ink2' : `e${epoch % 3}`;
}

/** A leader epoch is always in a hexagon. */
export function hexagon(epoch: number, at: Point, radius: number): Shape[] {
  const colour = epochColour(epoch);
  const digits = `${epoch}`.length;
  return [
    glyph('hexagon', at, 2 * radius, { fill: colour, stroke: colour, strokeWidth: 3.4 }),
    centred(`${epoch}`, at, radius * (digits === 1 ? 1.2 : 2.1 / digits), 'on-epoch'),
  ];
}

/** A box with a shadow that needs no filter, which would be slow to paint. */
export function raised(box: Box, radius: number, paint: Paint, lift = 2): Shape[] {
  return [rect({ ...box, y: box.y + lift }, radius, { fill: 'shade' }), rect(box, radius, paint)];
}

export function inkOf(tone: Tone, plain: Colour = 'ink2'): Colour {
  return tone === 'plain' ? plain : tone;
}

export function edgeOf(tone: Tone, plain: Colour = 'ink2'): Colour {
  return tone === 'plain' ? plain : `${tone}-mark`;
}

export function fontOf({
  size,
  weight,
  mono = false,
}: Pick<Text, 'size' | 'weight' | 'mono'>): Font {
  return { size, mono, bold: weight > 500, snug: true };
}

/** From a table of widths, so that it needs no browser. */
export function widthOf(words: string, size: number, weight: Text['weight'] = 700): number {
  return textWidth(words, fontOf({ size, weight }));
}
