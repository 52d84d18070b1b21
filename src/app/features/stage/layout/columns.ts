import type { Offset } from '../../../../core/ids';
import type { LogWindow } from '../../../../core/view';
import type { FrameData } from '../../../../worker/protocol';
import type { Moment } from '../../../run/moment';
import { cellGap, stageLayout, stageScale, type StageLayout } from './layout';
import { between, clamp, phase } from '../../../ui/layout/geometry';

/** Where offsets stand: the same x in every lane. `from` may lie between two offsets while the window scrolls. */
export interface LogGrid {
  readonly from: number;
  readonly cellWidth: number;
  readonly pitch: number;
  readonly x0: number;
  /** First offset and exclusive end of the offsets that are drawn. */
  readonly first: Offset;
  readonly end: Offset;
  /** Records from here on lie right of a window that was moved back, and its last column says so; else Infinity. */
  readonly beyond: Offset;
}

const VALUE_CHARACTER = 7.3;
const CELL_MAX = 110;
/** Two records and the next free offset: values are cut before the window gets smaller. */
const FEWEST_COLUMNS = 3;

/** Smallest width of a cell, unscaled, whose longest value has so many characters. Longer values are cut. */
function smallestCell(longestValue: number): number {
  return clamp(longestValue * VALUE_CHARACTER + 8, { min: 34, max: 60 });
}

/** Width that a cell has when there is room for it. */
function preferredCell(longestValue: number): number {
  return clamp(longestValue * 10.3 + 14, { min: 68, max: CELL_MAX });
}

/**
 * How many offsets fit side by side, the next free one included; at least 2. What the page asks the worker for.
 * `longestValue` is in characters; 3 when it is not known.
 */
export function stageColumns(given: {
  readonly width: number;
  readonly height: number;
  readonly brokers: readonly number[];
  readonly scale?: number;
  readonly phone?: boolean;
  readonly longestValue?: number;
}): number {
  const { width, height, brokers, phone = false, longestValue = 3 } = given;
  const scale = given.scale ?? stageScale({ width, height, phone });
  const layout = stageLayout({ width, height, brokers, scale, phone });
  return columnsIn(layout, smallestCell(longestValue));
}

function columnsIn(layout: StageLayout, cell: number): number {
  const gap = cellGap(layout.scale);
  return Math.max(2, Math.floor((layout.log.width + gap) / (cell * layout.scale + gap)));
}

/** Columns with narrow cells in `room`, and the last one. Longer values keep four characters and get a column less. */
function narrowColumns(
  { wishedColumns = 0, scale }: StageLayout,
  room: number,
  longestValue: number,
): number {
  const [cell, most] = longestValue > 2 ? [32.5, wishedColumns - 1] : [24, wishedColumns];
  return Math.min(most, 1 + Math.floor(room / (cell * scale + cellGap(scale))));
}

/** Exclusive end of what a frame draws: the longest log, or where the log that was just cut had ended. */
export function drawnEnd(frame: FrameData): Offset {
  const { event, view } = frame;
  const cut = event.type === 'LogTruncated' ? event.from : 0;
  return Math.max(cut, ...view.brokers.map(({ log }) => log.endOffset)) + 1;
}

function longestOf(logs: readonly LogWindow[], from: Offset): number {
  const lengths = logs.flatMap(({ records }) =>
    records
      .filter(({ offset }) => offset >= from)
      .map(({ value }) => (value === null ? 4 : Array.from(value).length)),
  );
  return Math.max(1, ...lengths);
}

interface Still {
  readonly from: number;
  readonly end: Offset;
  readonly beyond: Offset;
  readonly cellWidth: number;
}

function gridAtRest(frame: FrameData, layout: StageLayout): Still {
  const k = layout.scale;
  const gap = cellGap(k);
  const { held } = frame;
  const whole = drawnEnd(frame);
  const longest = longestOf(
    frame.view.brokers.map(({ log }) => log),
    frame.windowFrom,
  );
  const fewest = Math.min(FEWEST_COLUMNS, columnsIn(layout, smallestCell(1)));
  const even = Math.max(fewest, columnsIn(layout, smallestCell(longest)));
  // Beside narrow cells the last column is as wide as `LEO` and its number need.
  const forRecords = layout.log.width - (11 + VALUE_CHARACTER * Math.max(3, `${whole}`.length)) * k;
  const fit = Math.max(even, narrowColumns(layout, forRecords, longest));
  const from = Math.max(frame.windowFrom, Math.min(held?.from ?? whole, whole - fit));
  const end = Math.min(whole, from + fit, held?.to ?? whole);
  const beyond = end < whole ? end - 1 : Infinity;
  const count = end - from;
  const room = (count > even ? forRecords / (count - 1) : (layout.log.width + gap) / count) - gap;
  return { from, end, beyond, cellWidth: Math.min(preferredCell(longest) * k, room) };
}

/** The grid of a moment: between those of both frames while it moves. */
export function logGrid({ before, frame, progress }: Moment, layout: StageLayout): LogGrid {
  const to = gridAtRest(frame, layout);
  const from = before === null || progress === 1 ? to : gridAtRest(before, layout);
  const t = phase(progress, { from: 0, to: 1 });
  const cellWidth = between({ from: from.cellWidth, to: to.cellWidth }, t);
  const start = between({ from: from.from, to: to.from }, t);
  return {
    from: start,
    cellWidth,
    pitch: cellWidth + cellGap(layout.scale),
    x0: layout.log.x,
    first: t < 1 ? Math.min(from.from, to.from) : to.from,
    end: t < 1 ? Math.max(from.end, to.end) : to.end,
    beyond: to.beyond,
  };
}

/** Left edge of the cell at an offset. */
export function cellX(grid: LogGrid, offset: number): number {
  return grid.x0 + (offset - grid.from) * grid.pitch;
}

/** The place between `offset - 1` and `offset`, where an exclusive end stands; never outside the window. */
export function edgeX(grid: LogGrid, offset: number): number {
  const gap = grid.pitch - grid.cellWidth;
  return Math.max(cellX(grid, Math.min(offset, grid.beyond)), grid.x0) - gap / 2;
}
