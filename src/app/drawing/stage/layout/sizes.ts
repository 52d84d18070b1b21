/** The sizes of the stage's places, in the stage's own units, in which the smallest type is 14. */
import { scaleLinear } from 'd3';

/** The width of each place from left to right, on a projector. The log gets what they leave. */
const NARROW = {
  margin: 6,
  clients: 153,
  clientWires: 56,
  /** Between a row and the ISR's outline. */
  isrPadding: 5,
  head: 116,
  /** The least distance between two offsets that internals leave. */
  pitch: 37,
  /** After the longest log, for the fetches' wires and what rests on them. */
  fetches: 36,
  notes: 90,
  epoch: 28,
  controllerWires: 124,
  controller: 130,
  /** Above the controller. It reaches into the wires' place. */
  comparison: 142,
};

export type Widths = typeof NARROW;

/** The widths on a laptop. */
const ROOMY: Widths = {
  margin: 14,
  clients: 172,
  clientWires: 94,
  isrPadding: 10,
  head: 176,
  pitch: 62,
  fetches: 60,
  notes: 120,
  epoch: 54,
  controllerWires: 174,
  controller: 186,
  comparison: 202,
};

/** The widths where the cards are above and below the rows, and the wires run in the margins. */
export const STACKED: Widths = {
  ...NARROW,
  clientWires: 28,
  isrPadding: 3,
  head: 110,
  fetches: 32,
  epoch: 24,
  controllerWires: 28,
};

const widths = scaleLinear([900, 1366], [NARROW, ROOMY]).clamp(true);

/** The widths for a wide stage of a given width. They are a copy, because d3 reuses its result. */
export function widthsAt(width: number): Widths {
  return { ...widths(width) };
}

/** The least width of each arrangement. A narrower stage shrinks as a whole. */
export const LEAST_WIDTH = { wide: 880, stacked: 470, phone: 378 };

/** The heights of a row's parts. `progress` is the room under a leader's log. */
export const ROW = {
  log: { min: 34, max: 116 },
  progress: { low: 26, medium: 38, high: 46 },
  bar: 18,
  verdict: { error: 38, comparison: 76 },
  note: { oneLine: 20, twoLines: 40 },
  /** How much higher a row gets to fill the stage. */
  growth: 30,
};

/** Between two rows. A labelled gap has a high watermark's flag or the ISR's label. */
export const GAP = { least: 5, labelled: 19, most: 38 };

/** A record's least and greatest height, that in a log without a known end, and the least distances between two offsets that a log aims for. */
export const CELL = { min: 28, max: 66, unscripted: 50, pitch: 37, phonePitch: 52 };

/** The heights of the stacked arrangement's parts from top to bottom, where there is little room and where there is more. */
export const STACK = {
  clients: { min: 42, max: 60 },
  /** The offsets, and the first row's flag. */
  ruler: 52,
  comparison: 50,
  controller: 26,
  /** Beside the comparison, the width for a request at the controller's gate. */
  request: 114,
};

/** The height that is kept free above the controller. */
export const COMPARISON_HEIGHT = 108;

export const SIGN_RADIUS = 9;

/** The distance from the epochs' place to the link between two brokers that do not fetch from each other. */
export const SIDE_LINK = 5;
