/*
 * Faults take the place of the step labels, and those that overlap get further lanes:
 *
 *   (‖  Crash broker 1  ‖)      ‖ () ‖ Pause broker 2      a short bar has its grips and its label outside
 *             (‖  Disconnect broker 3          ‖ ┄        an unrepaired one is open
 *
 * Bars that cannot be edited need no targets, so two thin lanes fit into that row and the timeline keeps its height.
 */
import { greatest, groups } from 'd3';
import type { Ms } from '#core/ids';
import type { FaultBar, FrameTimes } from '#worker/protocol/index';
import { clamp } from '../../../ui/layout/geometry';
import { textWidth } from '../../../ui/layout/text';
import { FONT_SIZE, type Layout } from './layout';
import type { TimeScale } from './time-axis';

export type Grip = 'start' | 'whole' | 'end';

/** In px. Lanes beyond the `most` scroll. */
const LANES = { pitch: 26, barHeight: 24, most: 3 };
const THIN_LANES = { pitch: 16, barHeight: 15, most: 2 };
const LABEL_FONT = { size: FONT_SIZE, bold: true, snug: true };
const LABEL_GAP = 6;
/** The least width of a pointer's target, in px. */
const TARGET = 24;
const BAR_WIDTH_MIN = 6;

export interface PlacedBar {
  readonly bar: FaultBar;
  readonly lane: number;
  /** The edges of the bar itself, in px. */
  readonly from: number;
  readonly to: number;
  /** The edges of its three targets together. */
  readonly left: number;
  readonly right: number;
  /** As many whole words as fit. */
  readonly label: string;
  readonly labelAt: 'inside' | 'before' | 'after';
}

/** The strip of lanes in px. It reaches up into the tracks by `overlap`, and the rest adds to the timeline's height. */
export function stripOf(layout: Layout, lanes: readonly number[], isEditable: boolean) {
  const count = Math.max(0, ...lanes) + 1;
  const isThin = !isEditable && count > 1;
  const { pitch, barHeight, most } = isThin ? THIN_LANES : LANES;
  const overlap = layout.height - (isThin ? layout.ticksTop : layout.stepsY - 11);
  const height = overlap + (isThin ? 0 : (Math.min(most, count) - 1) * pitch);
  return { pitch, barHeight, overlap, height, scrolls: count > most };
}

/** Bars that cannot be edited. Faults with the same times share one, and two bars keep their lanes as a slider moves. */
export function placeFixedBars(
  bars: readonly FaultBar[],
  { scale, until }: { scale: TimeScale; until: number },
): readonly PlacedBar[] {
  const merged =
    bars.length <= THIN_LANES.most
      ? bars
      : groups(bars, ({ fromMs, toMs }) => `${fromMs}-${toMs}`).map(([, same]) =>
          same.reduce((all, bar) => ({ ...all, label: `${all.label} · ${bar.label}` })),
        );
  const lanes = merged.length <= THIN_LANES.most ? [...merged.keys()] : [];
  return placeBars(merged, { scale, until, gripWidth: 0 }, lanes);
}

/** The bars that begin before frame `until`. With `lanes`, each keeps the lane at its index. */
export function placeBars(
  bars: readonly FaultBar[],
  { scale, until, gripWidth = TARGET }: { scale: TimeScale; until: number; gripWidth?: number },
  lanes: readonly number[] = [],
): readonly PlacedBar[] {
  const laneEnds: number[] = [];
  const boxes = bars
    .filter(({ fromFrame }, index) => fromFrame < until || index < lanes.length)
    .map((bar, index) => {
      const from = scale.xOf(bar.fromMs);
      const end = bar.toMs === null ? scale.start(until) : scale.xOf(bar.toMs);
      const limit = until < scale.frames ? scale.start(until) : scale.right;
      const to = Math.max(from + BAR_WIDTH_MIN, Math.min(end, limit));
      const width = Math.max(to - from, 3 * gripWidth);
      const left = Math.min((from + to - width) / 2, scale.right + TARGET / 2 - width);
      const free = laneEnds.findIndex((end) => end <= left);
      const lane = lanes[index] ?? (free === -1 ? laneEnds.length : free);
      laneEnds[lane] = left + width;
      return { bar, lane, from, to, left, right: left + width };
    });
  const taken = boxes.map(({ lane, left, right }) => ({ lane, left, right }));
  return boxes.map((box) => {
    const { bar, lane, left, right } = box;
    const others = taken.filter((one) => one.lane === lane);
    const next = others.filter((one) => one.right > right).map((one) => one.left);
    const previous = others.filter((one) => one.left < left).map((one) => one.right);
    const fit = (labelAt: PlacedBar['labelAt'], room: number) => ({
      labelAt,
      label: wordsThatFit(bar.label, room - 2 * LABEL_GAP),
    });
    const inside = fit('inside', right - left - 1.5 * gripWidth);
    const after = fit('after', Math.min(scale.right, ...next) - right);
    const before = fit('before', left - Math.max(scale.left, ...previous));
    const best = greatest([inside, after, before], ({ label }) => label.length) ?? inside;
    const width = textWidth(best.label, LABEL_FONT) + LABEL_GAP;
    if (best === after) taken.push({ lane, left: right, right: right + width });
    if (best === before) taken.push({ lane, left: left - width, right: left });
    return { ...box, ...best };
  });
}

function wordsThatFit(text: string, room: number): string {
  const beginnings = [...text.matchAll(/ (· )?/g)].map(({ index }) => `${text.slice(0, index)}…`);
  return [...beginnings, text].findLast((each) => textWidth(each, LABEL_FONT) <= room) ?? '';
}

/** A bar after a grip has moved by `ms`. A fault begins within the run, and an end beyond the run means no repair. */
export function shiftedBar(bar: FaultBar, grip: Grip, ms: Ms, times: FrameTimes): FaultBar {
  const endMs = times.at(-1)?.ms ?? 0;
  let { fromMs, toMs } = bar;
  if (grip === 'end') {
    toMs = Math.max(fromMs, (toMs ?? endMs) + ms);
    if (toMs > endMs) toMs = null;
  } else {
    fromMs = clamp(fromMs + ms, { min: 0, max: grip === 'start' ? (toMs ?? endMs) : endMs });
    if (grip === 'whole' && toMs !== null) toMs += fromMs - bar.fromMs;
  }
  return { ...bar, fromMs, toMs };
}

/** A bar after the pointer has moved a grip by `px`. */
export function draggedBar(
  bar: FaultBar,
  grip: Grip,
  px: number,
  { scale, times }: { scale: TimeScale; times: FrameTimes },
): FaultBar {
  return shiftedBar(bar, grip, Math.round((px * scale.spanMs) / (scale.right - scale.left)), times);
}
