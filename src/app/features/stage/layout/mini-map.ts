import { scaleLinear } from 'd3';
import type { Offset } from '../../../../core/ids';
import type { Moment } from '../../../run/moment';
import { drawnEnd, type LogGrid } from './columns';
import type { StageLayout } from './layout';
import { rightOf, type Box } from '../../../ui/layout/geometry';
import { stage as t } from '../messages/stage';

/** The whole log as a bar, with the part that is shown. */
export interface MiniMapMark {
  readonly whole: Box;
  readonly window: Box;
  readonly highWatermarkX: number;
  readonly text: string;
  /** First offset of the window, and what it is when the window stands at the end. */
  readonly first: Offset;
  readonly latest: Offset;
  /** How many records the window shows. */
  readonly records: number;
}

/** Room, unscaled, of the arrow at each end of the bar, and the least width of the window on it. */
const ARROW = 16;
const GRIP = 10;

/** The mini-map; null while the window shows all records. */
export function miniMap({ frame }: Moment, layout: StageLayout, grid: LogGrid): MiniMapMark | null {
  const { first, end } = grid;
  const movedBack = grid.beyond < end;
  if (first === 0 && !movedBack) return null;
  const { miniMap: place, scale: k } = layout;
  const whole = { ...place, x: place.x + ARROW * k, width: place.width - 2 * ARROW * k };
  const all = Math.max(end, drawnEnd(frame));
  const x = scaleLinear([0, all], [whole.x, rightOf(whole)]);
  const width = Math.max(x(end) - x(grid.from), GRIP * k);
  const last = first - 1;
  const earlier = layout.phone ? `« 0–${last}` : last === 0 ? t().offset4 : t().offsets(last);
  return {
    whole,
    window: { ...whole, x: Math.min(x(grid.from), rightOf(whole) - width), width },
    highWatermarkX: x(frame.view.partition.highWatermark),
    text: movedBack ? t().shownOf(first, grid.beyond - 1, all - 1) : earlier,
    first,
    latest: first + all - end,
    records: end - first - 1,
  };
}
