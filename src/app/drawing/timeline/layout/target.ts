import { least } from 'd3';
import type { FrameIndex } from '#core/ids';
import type { Overview } from '#worker/protocol/index';
import t from '#texts/timeline';
import type { Period } from './bands';
import type { FastForwardMark } from './fast-forwards';
import { glyphOf } from './glyphs';
import type { IdleMark } from './idle-time';
import type { Layout } from './layout';
import type { PlacedMark } from './marks';
import { valueAt } from './offset-lines';
import type { FrameScale } from './scale';
import { markerAt, type Marker, type MarkerLabel } from './steps';

/** What is under the pointer. */
export interface Target {
  /** Where a click goes. */
  readonly position: number;
  readonly tooltip: string;
  /** Whether it is a step or the mark of an event. */
  readonly isMark: boolean;
}

/** Everything that the tracks show. */
export interface Drawn {
  /** Needed only for the rows of a detailed timeline and of a whole cluster. */
  readonly overview?: Overview;
  readonly layout: Layout;
  readonly scale: FrameScale;
  /** The first frame whose bands are hidden. */
  readonly until: number;
  readonly bands: readonly (readonly Period[])[];
  readonly idle: readonly IdleMark[];
  readonly fastForwards?: readonly FastForwardMark[];
  readonly marks?: readonly PlacedMark[];
  /** The first frame whose offsets are hidden. */
  readonly offsetsUntil?: number;
  readonly markers: readonly Marker[];
  readonly labels: readonly MarkerLabel[];
}

/** How far from a small mark the pointer still hits it, in px. */
const REACH = 8;
const MARK_REACH = 12;
const END_REACH = 2;
const TICKS_HEIGHT = 8;

export function targetAt(point: { x: number; y: number }, drawn: Drawn): Target {
  const { layout, scale, markers, labels, marks = [] } = drawn;
  const { namesY, ticksTop } = layout;
  const isOnNames = namesY !== null && point.y <= namesY + REACH;
  const isOnDots = namesY !== null && marks.length === 0 && point.y <= layout.topY + REACH;
  if (point.y >= ticksTop || isOnNames || isOnDots) {
    // The ticks stay clickable above the label of another step.
    const onLabels = namesY === null ? point.y >= ticksTop + TICKS_HEIGHT : isOnNames;
    const marker = markerAt(point.x, markers, onLabels ? labels : []);
    if (marker !== null) {
      const { frame, name } = marker;
      const tooltip = name === '' ? t().questionAtFrame(frame) : t().stepTooltip(name, frame);
      return { position: frame, tooltip, isMark: true };
    }
  }
  const distance = ({ x }: PlacedMark): number => Math.abs(x - point.x);
  const event =
    Math.abs(point.y - layout.marksY) <= MARK_REACH ? least(marks, distance) : undefined;
  if (event !== undefined && distance(event) <= MARK_REACH) {
    const tooltip = t().eventAtFrame(event.frame, glyphOf(event.mark).words);
    return { position: event.frame, tooltip, isMark: true };
  }
  const frame = scale.frameAt(point.x);
  const tooltip = describe(point, frame, drawn) ?? t().frameNumber(frame);
  // Nobody can hit the last pixel, and only a whole frame ends a lesson.
  const end = [0, scale.frames - 1].find(
    (each) => scale.shows(each) && Math.abs(scale.center(each) - point.x) <= END_REACH,
  );
  return { position: end ?? scale.positionAt(point.x), tooltip, isMark: false };
}

function describe(
  { x, y }: { x: number; y: number },
  frame: FrameIndex,
  { overview, layout, until, offsetsUntil = until, bands, idle, fastForwards = [] }: Drawn,
): string | undefined {
  if (y < (layout.bands[0]?.top ?? 0)) {
    const mark =
      idle.find((each) => Math.abs(each.x - x) <= REACH) ??
      fastForwards.find((each) => each.x <= x && x <= each.x + each.width);
    return mark?.description;
  }
  if (y >= (layout.details?.events.top ?? layout.ticksTop)) return undefined;
  const row = layout.bands.findIndex(({ bottom }) => y < bottom + 2);
  if (frame >= (row >= 0 ? until : offsetsUntil)) return t().hiddenFuture;
  const levels = overview?.underReplicated;
  if (levels !== undefined) return t().underReplicatedTooltip(frame, valueAt(levels, frame) ?? 0);
  if (row >= 0) return bands[row]?.find(({ to }) => frame < to)?.description;
  if (overview === undefined || layout.details === null) return undefined;
  const logEndOffset = valueAt(overview.logEndOffset, frame) ?? '–';
  return t().offsetsTooltip(frame, logEndOffset, valueAt(overview.highWatermark, frame) ?? 0);
}
