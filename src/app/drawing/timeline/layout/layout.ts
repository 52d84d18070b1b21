/*
 * The rows of the tracks, from top to bottom:
 *
 *               ⚑  [▸▸ 9 s]  ○   ♛    ☒────────   key events, fast-forwards, the playhead's handle, violations
 *   Broker 1  [leader, epoch 0 ][crashed      ]   one band per broker
 *   Broker 2  [in sync       │ ][leader       ]
 *   LEO, HW   ___╱‾‾‾‾‾‾‾‾‾‾‾│‾‾‾‾‾‾‾‾‾‾‾‾‾‾‾‾‾   only when detailed
 *   Events     ▸  ✓  ↻  ↻    │   ✕   ♛   ↻        only when detailed
 *              ╵   ╵    ╵    ╵   ╵      ╵         a tick for every step
 *              ● Produce     ● Crash    ○ Election
 */
import { textWidth } from '../../../ui/layout/text';

/** The size of all type in the timeline, in px. */
export const FONT_SIZE = 13;

/** A horizontal strip, in px from the top of the tracks. */
interface Row {
  readonly top: number;
  readonly bottom: number;
}

export interface Layout {
  readonly height: number;
  /** The x and the width of the frames' columns. The names of the rows are to their left. */
  readonly left: number;
  readonly width: number;
  readonly bands: readonly Row[];
  /** The LEO and high watermark lines and the event glyphs; null unless the timeline is detailed. */
  readonly details: { readonly offsets: Row; readonly events: Row } | null;
  /** The middle of the row above the bands, and of the row with the marks of events. They differ if it is detailed. */
  readonly topY: number;
  readonly marksY: number;
  /** Where the last row ends and the ticks of the steps begin. */
  readonly ticksTop: number;
  /** The middle of the row under the ticks, and of the one on top if the names of steps are there instead. */
  readonly stepsY: number;
  readonly namesY: number | null;
}

/** The room above the bands. A detailed timeline has a line of its own there for the lengths of idle time. */
const TOP = { basic: 22, detailed: 28 };
/** Up to three brokers share this height, so that most runs have the same timeline height. */
const BANDS_HEIGHT = 51;
const OFFSETS_HEIGHT = 40;
const EVENTS_HEIGHT = 20;
const NAMES_HEIGHT = 20;
const ZOOM_WIDTH = 58;

export function layoutOf(options: {
  width: number;
  /** The name of each broker's row. */
  names: readonly string[];
  detailed: boolean;
  /** A whole cluster has one tall row, with `names` as the lines of its name, and no offsets. */
  isWholeCluster?: boolean;
  /** Leaves more room around the steps, for a finger. */
  touch: boolean;
  /** Leaves room on the right for the zoom's buttons. */
  zooms?: boolean;
  /** Gives the names of steps a row above all others, because the faults take theirs. */
  hasNamesOnTop?: boolean;
}): Layout {
  const { names, detailed, touch, isWholeCluster = false, hasNamesOnTop = false } = options;
  const count = isWholeCluster ? 1 : names.length;
  const pitch = isWholeCluster
    ? BANDS_HEIGHT
    : count <= 2
      ? 24
      : count === 3
        ? 17
        : count < 6
          ? 15
          : 14;
  const gap = count <= 3 ? 2 : count < 6 ? 1 : 0;
  const top = (detailed ? TOP.detailed : TOP.basic) + (hasNamesOnTop ? NAMES_HEIGHT : 0);
  const first = top + Math.max(0, Math.floor((BANDS_HEIGHT - count * pitch) / 2));
  const bandsEnd = top + Math.max(BANDS_HEIGHT, count * pitch) - gap;
  const offsets = {
    top: bandsEnd + 4,
    bottom: bandsEnd + 4 + (isWholeCluster ? 0 : OFFSETS_HEIGHT),
  };
  const events = { top: offsets.bottom, bottom: offsets.bottom + EVENTS_HEIGHT };
  const ticksTop = (detailed ? events.bottom : bandsEnd) + 1;
  const nameWidth = Math.max(60, ...names.map((name) => textWidth(name, { size: FONT_SIZE })));
  const left = Math.ceil(nameWidth) + 16;
  return {
    height: ticksTop + (touch ? 44 : 32),
    left,
    width: Math.max(
      1,
      options.width - left - (options.zooms === true ? ZOOM_WIDTH : touch ? 12 : 24),
    ),
    bands: names.slice(0, count).map((_, row) => ({
      top: first + row * pitch,
      bottom: first + (row + 1) * pitch - gap,
    })),
    details: detailed ? { offsets, events } : null,
    topY: top - 11,
    marksY: detailed ? (events.top + events.bottom) / 2 : top - 11,
    ticksTop,
    stepsY: ticksTop + (touch ? 22 : 17),
    namesY: hasNamesOnTop ? NAMES_HEIGHT / 2 : null,
  };
}

/** The first of the texts that fits into `room` px, or null. A label is never clipped. */
export function firstThatFits(texts: readonly string[], room: number): string | null {
  return texts.find((text) => labelWidth(text) <= room) ?? null;
}

/** The most px that a label can take. */
export function labelWidth(text: string): number {
  return textWidth(text, { size: FONT_SIZE });
}
