import type { Offset } from '#core/ids';
import type { FrameView } from '#core/view';
import { clamp, rightOf, type Box } from '../../../ui/layout/geometry';
import t from '#texts/descriptions';
import type { Columns } from './columns';
import type { StageLayout } from './regions';
import type { Tweened } from './tween';

/** The whole log as a bar beside the offset numbers. Its thumb marks the visible offsets. */
export interface MiniMap extends Tweened {
  readonly key: string;
  readonly bar: Box;
  readonly thumb: Box;
  readonly highWatermarkX: number;
  /** `first` is the first visible offset. `latest` is the value of `first` when the logs are scrolled to their end. */
  readonly first: Offset;
  readonly latest: Offset;
  /** How many offsets Page Up and Page Down scroll. */
  readonly page: number;
  readonly description: string;
}

const SMALLEST_THUMB = 14;
const WIDEST = 180;

/** Lays out the mini-map; null while every record is visible. */
export function miniMapOf(view: FrameView, columns: Columns, layout: StageLayout): MiniMap | null {
  const { end, total, hasEdge } = columns;
  const first = columns.first - Number(hasEdge.before);
  if (first === 0 && end >= total) return null;
  const { log, rulerY, cluster, stacked } = layout;
  const left = log.x + log.width + 14;
  const beyondWire = layout.consumer.x + 28;
  // The bar has a different scale from the offset numbers, so it stays apart: beside them, or under the consumer's card.
  const bar = stacked
    ? { x: beyondWire, y: rulerY - 13, width: rightOf(cluster) - beyondWire, height: 4 }
    : { x: left, y: rulerY - 2, width: Math.min(WIDEST, rightOf(cluster) - left), height: 4 };
  const x = (offset: Offset): number =>
    bar.x + bar.width * clamp(offset / Math.max(1, total), { min: 0, max: 1 });
  const width = Math.max(SMALLEST_THUMB, x(end) - x(first));
  return {
    key: 'mini-map',
    bar,
    thumb: { ...bar, x: Math.min(x(first), rightOf(bar) - width), width },
    highWatermarkX: x(view.partition.highWatermark),
    first,
    latest: first + Math.max(0, total - end - Number(hasEdge.after)),
    page: Math.max(1, Math.min(end, total) - first - 1),
    description: t().window(columns.first, Math.min(end, total - 1) - 1, total - 1),
  };
}

/** The first visible offset after a key press on the mini-map, not clamped; undefined for a key that does not scroll. */
export function firstAfterKey({ first, latest, page }: MiniMap, key: string): Offset | undefined {
  return {
    ArrowLeft: first - 1,
    ArrowRight: first + 1,
    PageUp: first - page,
    PageDown: first + page,
    Home: 0,
    End: latest,
  }[key];
}

/** The first visible offset when the mini-map's thumb is centred on `x`, not clamped. */
export function firstAround({ bar, thumb, latest }: MiniMap, x: number): Offset {
  const travel = Math.max(1, bar.width - thumb.width);
  const start = bar.x + thumb.width / 2;
  return Math.round(((x - start) / travel) * latest);
}
