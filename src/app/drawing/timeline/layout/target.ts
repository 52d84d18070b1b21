import type { FrameIndex } from '../../../../core/ids';
import type { Overview } from '../../../../worker/protocol';
import { timeline as t } from '../messages/timeline';
import type { Segment } from './bands';
import { glyphOf } from './glyphs';
import type { IdleMark } from './idle-time';
import type { Layout } from './layout';
import { placeMarks } from './marks';
import { valueAt } from './offset-lines';
import type { FrameScale } from './scale';
import { markerAt, type Marker, type MarkerLabel } from './steps';

/** What is under the pointer. */
export interface Target {
  /** The frame that a click goes to. */
  readonly frame: FrameIndex;
  readonly tooltip: string;
  readonly isStep: boolean;
}

/** Everything that the tracks show. */
export interface Drawn {
  /** Needed only for the rows of a detailed timeline and of a whole cluster. */
  readonly overview?: Overview;
  readonly layout: Layout;
  readonly scale: FrameScale;
  /** The first frame that is hidden. */
  readonly until: number;
  readonly bands: readonly (readonly Segment[])[];
  readonly idle: readonly IdleMark[];
  readonly markers: readonly Marker[];
  readonly labels: readonly MarkerLabel[];
}

/** How far from a small mark the pointer still hits it, in px. */
const REACH = 8;
const TICKS_HEIGHT = 8;

export function targetAt(point: { x: number; y: number }, drawn: Drawn): Target {
  const { layout, scale, markers, labels } = drawn;
  if (point.y >= layout.ticksTop) {
    // The ticks stay clickable above the label of another step.
    const onLabels = point.y >= layout.ticksTop + TICKS_HEIGHT;
    const marker = markerAt(point.x, markers, onLabels ? labels : []);
    if (marker !== null) {
      const { frame, name } = marker;
      const tooltip = name === '' ? t().questionAtFrame(frame) : t().stepTooltip(name, frame);
      return { frame, tooltip, isStep: true };
    }
  }
  const frame = scale.frameAt(point.x);
  const tooltip = frame >= drawn.until ? t().hiddenFuture : describe(point, frame, drawn);
  return { frame, tooltip: tooltip ?? t().frameNumber(frame), isStep: false };
}

function describe(
  { x, y }: { x: number; y: number },
  frame: FrameIndex,
  { overview, layout, scale, bands, idle }: Drawn,
): string | undefined {
  const isNear = (mark: { x: number }): boolean => Math.abs(mark.x - x) <= REACH;
  if (y < (layout.bands[0]?.top ?? 0)) return idle.find(isNear)?.description;
  const row = layout.bands.findIndex(({ bottom }) => y <= bottom + 2);
  const levels = overview?.underReplicated;
  if (levels !== undefined && y < (layout.details?.events.top ?? layout.ticksTop))
    return t().underReplicatedTooltip(frame, valueAt(levels, frame) ?? 0);
  if (row >= 0) return bands[row]?.find(({ to }) => frame < to)?.description;
  if (overview === undefined || layout.details === null || y >= layout.ticksTop) return undefined;
  if (y < layout.details.offsets.bottom) {
    const logEndOffset = valueAt(overview.logEndOffset, frame) ?? '–';
    return t().offsetsTooltip(frame, logEndOffset, valueAt(overview.highWatermark, frame) ?? 0);
  }
  const event =
    placeMarks(overview.marks, scale).find(isNear) ??
    overview.marks.find((mark) => mark.frame === frame);
  return event && t().eventAtFrame(event.frame, glyphOf(event.mark).words);
}
