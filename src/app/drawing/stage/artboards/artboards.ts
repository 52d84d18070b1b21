/**
 * The artboards. Each has a fixed size and a place for everything, and is scaled uniformly.
 *
 *     key        offset  0   1   2   3            epoch
 *     producer ─┬ head  [ track of slots ] sign lanes ⬡ ──── request ─┐ rail
 *               │       bars                                         │
 *     consumer ─┘ rule                                    controller ┘
 */
import type { Box, Point, Size } from '../../../ui/layout/geometry';
import type { Scale } from '../marks/mark';

/** How close the rows stand. A run has one density, by its number of brokers. */
export interface Density {
  /** The distance between two of a leader's bars. */
  readonly bar: number;
  /** The gap between two rows, and the ISR's padding around its rows. */
  readonly gap: number;
  readonly pad: number;
  /** The height of the ISR's tag and the high watermark's flag. */
  readonly tag: number;
  /** Whether only the leader's row has those, to save the gaps above other rows. */
  readonly hasOneTag?: true;
  /** Whether a deposed leader has bars too. */
  readonly hasTwoLeaders?: true;
}

interface Cards {
  readonly producer: Box;
  readonly consumer: Box;
  readonly controller: Box;
  /** Null if there is no room for the rule. */
  readonly rule: Box | null;
}

export interface Artboard extends Scale, Size {
  /** Null for a picture of the rows alone. */
  readonly cards: Cards | null;
  readonly rows: Box;
  readonly tallestRow: number;
  /** How far the offsets' numbers stand above the first row. */
  readonly ruler: number;
  /** These count from the rows' left edge. */
  readonly head: { readonly x: number; readonly radius: number; readonly textX: number };
  readonly track: { readonly x: number; readonly width: number; readonly slots: number };
  /** Beside the tracks: the sign of a follower's link, the lanes of the fetches' wires, and the leader epoch. */
  readonly gutter: {
    readonly signX: number;
    readonly laneX: number;
    readonly laneWidth: number;
    readonly epochX: number;
  };
  /** For up to three brokers, for four, and for more. */
  readonly densities: readonly [Density, Density, Density];
  /** The x of the clients' wires, and of the controller's. */
  readonly busX: number;
  readonly railX: number;
  /** A request's card, where it rests in front of the controller, and its x on a broker's wire if it has room there. */
  readonly request: Size & { readonly rest: Point; readonly x: number | null };
  /** Whether the key names the two kinds of record, and whether the page's controls have room. */
  readonly isRoomy?: true;
  /** What differs in the cluster view. */
  readonly cluster: {
    readonly rows: Box;
    readonly headWidth: number;
    readonly cards?: Cards;
    readonly withControls?: Cards;
  };
}

function box(x: number, y: number, width: number, height: number): Box {
  return { x, y, width, height };
}

const wide: Artboard = {
  width: 1200,
  height: 680,
  k: 1,
  small: 15,
  body: 17,
  title: 21,
  isRoomy: true,
  cards: {
    producer: box(12, 76, 184, 380),
    consumer: box(12, 556, 184, 112),
    rule: box(234, 556, 654, 112),
    controller: box(904, 556, 284, 112),
  },
  rows: box(246, 76, 770, 450),
  tallestRow: 124,
  ruler: 51,
  head: { x: 44, radius: 25, textX: 82 },
  track: { x: 234, width: 420, slots: 7 },
  gutter: { signX: 675, laneX: 696, laneWidth: 20, epochX: 742 },
  densities: [
    { bar: 27, gap: 12, pad: 12, tag: 30, hasTwoLeaders: true },
    { bar: 23, gap: 8, pad: 9, tag: 28, hasTwoLeaders: true },
    { bar: 19, gap: 6, pad: 7, tag: 23 },
  ],
  busX: 214,
  railX: 1178,
  request: { width: 122, height: 50, rest: { x: 1130, y: 524 }, x: 1080 },
  cluster: {
    rows: box(12, 92, 1176, 430),
    headWidth: 216,
    cards: {
      producer: box(12, 556, 324, 54),
      consumer: box(12, 616, 324, 52),
      rule: box(348, 556, 590, 112),
      controller: box(950, 556, 238, 112),
    },
    withControls: {
      producer: box(176, 556, 296, 54),
      consumer: box(176, 616, 296, 52),
      rule: box(482, 556, 462, 112),
      controller: box(954, 556, 234, 112),
    },
  },
};

const slide: Artboard = {
  width: 1280,
  height: 540,
  k: 1,
  small: 18,
  body: 19,
  title: 23,
  isRoomy: true,
  cards: {
    producer: box(12, 68, 212, 340),
    consumer: box(12, 418, 212, 108),
    rule: box(256, 418, 700, 108),
    controller: box(968, 418, 300, 108),
  },
  rows: box(268, 68, 808, 332),
  tallestRow: 110,
  ruler: 48,
  head: { x: 42, radius: 25, textX: 78 },
  track: { x: 244, width: 444, slots: 6 },
  gutter: { signX: 709, laneX: 730, laneWidth: 22, epochX: 780 },
  densities: [
    { bar: 25, gap: 9, pad: 10, tag: 30, hasTwoLeaders: true },
    { bar: 13, gap: 7, pad: 8, tag: 28 },
    { bar: 9, gap: 5, pad: 6, tag: 28, hasOneTag: true },
  ],
  busX: 241,
  railX: 1254,
  request: { width: 144, height: 56, rest: { x: 1202, y: 386 }, x: 1146 },
  cluster: {
    rows: box(12, 84, 1256, 302),
    headWidth: 240,
    cards: {
      producer: box(12, 420, 350, 56),
      consumer: box(12, 480, 350, 54),
      rule: box(372, 420, 636, 114),
      controller: box(1018, 420, 250, 114),
    },
  },
};

const SMALL = { k: 0.62, small: 12, body: 12, title: 14 };

/** A phone that is held upright. */
const tall: Artboard = {
  ...SMALL,
  width: 396,
  height: 552,
  cards: {
    producer: box(18, 4, 222, 44),
    consumer: box(246, 4, 146, 44),
    controller: box(18, 426, 374, 42),
    rule: box(4, 473, 388, 76),
  },
  rows: box(25, 94, 342, 300),
  tallestRow: 82,
  ruler: 31,
  head: { x: 24, radius: 14, textX: 43 },
  track: { x: 140, width: 144, slots: 4 },
  gutter: { signX: 296, laneX: 308, laneWidth: 7, epochX: 329 },
  densities: [
    { bar: 17, gap: 8, pad: 7, tag: 21, hasTwoLeaders: true },
    { bar: 10, gap: 6, pad: 6, tag: 20 },
    { bar: 7, gap: 4, pad: 5, tag: 18 },
  ],
  busX: 10,
  railX: 384,
  request: { width: 196, height: 22, rest: { x: 294, y: 413 }, x: null },
  cluster: { rows: box(4, 98, 388, 300), headWidth: 116 },
};

/** A short phone, and the room beside a chart. */
const square: Artboard = {
  ...tall,
  height: 420,
  cards: {
    producer: box(18, 2, 222, 40),
    consumer: box(246, 2, 146, 40),
    controller: box(18, 298, 374, 40),
    rule: box(4, 342, 388, 76),
  },
  rows: box(25, 82, 342, 186),
  ruler: 29,
  densities: [
    { bar: 11, gap: 5, pad: 5, tag: 18, hasTwoLeaders: true },
    { bar: 7, gap: 4, pad: 4, tag: 18, hasOneTag: true },
    { bar: 5, gap: 3, pad: 3, tag: 18, hasOneTag: true },
  ],
  request: { ...tall.request, height: 20, rest: { x: 294, y: 286 } },
  cluster: { rows: box(4, 94, 388, 180), headWidth: 116 },
};

/** One of two runs side by side on a slide. The comparison's caption takes the rule's place. */
const half: Artboard = {
  ...square,
  height: 342,
  cards: square.cards && { ...square.cards, rule: null },
};

/** A phone that is held sideways. */
const low: Artboard = {
  ...SMALL,
  width: 610,
  height: 292,
  cards: {
    producer: box(3, 40, 130, 104),
    consumer: box(3, 150, 130, 58),
    rule: box(3, 214, 388, 76),
    controller: box(396, 214, 211, 76),
  },
  rows: box(157, 40, 342, 164),
  tallestRow: 70,
  ruler: 29,
  head: tall.head,
  track: tall.track,
  gutter: tall.gutter,
  densities: [
    { bar: 10, gap: 5, pad: 5, tag: 18 },
    { bar: 6, gap: 3, pad: 4, tag: 18, hasOneTag: true },
    { bar: 4, gap: 2, pad: 3, tag: 18, hasOneTag: true },
  ],
  busX: 143,
  railX: 600,
  request: { width: 96, height: 34, rest: { x: 559, y: 194 }, x: 550 },
  cluster: { rows: box(139, 50, 468, 140), headWidth: 116 },
};

/** One of two runs side by side in a window. */
const pair: Artboard = {
  ...low,
  height: 452,
  cards: {
    producer: box(3, 44, 130, 200),
    consumer: box(3, 304, 130, 58),
    rule: box(3, 372, 388, 76),
    controller: box(396, 372, 211, 76),
  },
  rows: box(157, 44, 342, 312),
  tallestRow: tall.tallestRow,
  ruler: tall.ruler,
  densities: tall.densities,
  request: { ...low.request, rest: { x: 559, y: 352 } },
  cluster: { rows: box(139, 52, 468, 292), headWidth: 116 },
};

/** Only the brokers and their logs, for a reader who knows no Kafka yet. */
const plain: Artboard = {
  ...wide,
  width: 540,
  height: 340,
  small: 17,
  body: 18,
  title: 22,
  cards: null,
  rows: box(16, 18, 508, 304),
  track: { x: 230, width: 264, slots: 5 },
  densities: [
    { bar: 0, gap: 12, pad: 12, tag: 0 },
    { bar: 0, gap: 8, pad: 9, tag: 0 },
    { bar: 0, gap: 6, pad: 7, tag: 0 },
  ],
  cluster: { rows: box(16, 18, 508, 304), headWidth: 216 },
};

/** A thumbnail, which has no words. */
const mini: Artboard = {
  ...plain,
  ...SMALL,
  k: 0.55,
  width: 252,
  height: 146,
  rows: box(24, 14, 204, 118),
  tallestRow: 40,
  head: { x: 20, radius: 11, textX: 40 },
  track: { x: 44, width: 150, slots: 5 },
  densities: [
    { bar: 0, gap: 5, pad: 5, tag: 0 },
    { bar: 0, gap: 3, pad: 3, tag: 0 },
    { bar: 0, gap: 2, pad: 2, tag: 0 },
  ],
  cluster: { rows: box(8, 10, 236, 126), headWidth: 40 },
};

export const ARTBOARDS = { wide, slide, tall, square, half, low, pair, plain, mini };

export type ArtboardName = keyof typeof ARTBOARDS;

/** The smallest words have at least this many px wherever an artboard can give them. */
export const READABLE_PX = 11;

export function scaleIn(room: Size, { width, height }: Size): number {
  return Math.min(room.width / width, room.height / height);
}

/** The roomiest artboard whose words stay readable in a room of so many px, or else the one with the largest words. */
export function artboardFor(room: Size): ArtboardName {
  const names = (
    room.width >= 1.25 * room.height
      ? ['wide', 'slide', 'pair', 'low', 'square']
      : ['wide', 'tall', 'square']
  ) satisfies ArtboardName[];
  const pxOf = (name: ArtboardName): number =>
    ARTBOARDS[name].small * scaleIn(room, ARTBOARDS[name]);
  return (
    names.find((name) => pxOf(name) >= READABLE_PX) ??
    names.reduce((best, name) => (pxOf(name) > pxOf(best) ? name : best))
  );
}

/** The height in px that the stage needs in a room of this width. */
export function stageHeightFor(width: number): number {
  const { wide: large, tall: small } = ARTBOARDS;
  const isWide = (large.small * width) / large.width >= READABLE_PX;
  if (isWide) return Math.ceil((large.height * READABLE_PX) / large.small);
  return Math.ceil(
    width >= low.width
      ? (low.height * width) / low.width
      : small.height * Math.min(1, width / small.width),
  );
}
