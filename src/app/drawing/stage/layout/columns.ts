import type { Offset } from '#core/ids';
import type { FrameData } from '#worker/protocol/index';
import { clamp, type Box } from '../../../ui/layout/geometry';
import { textWidth } from '../../../ui/layout/text';
import { stageLayout, type StageSize } from './layout';
import type { StageLayout, Lane } from './regions';
import { isUnusable } from './replicas';
import { CELL } from './sizes';
import { truncatedIn } from './truncation';

/** The window of log offsets that the stage shows, one column each. An offset has the same x in every broker's row. */
export interface Columns {
  /** The first visible offset. `end` is exclusive. */
  readonly first: number;
  readonly end: Offset;
  /** How many offsets there are in all, including the longest log's empty slot. */
  readonly total: number;
  /** Whether a column at each side of the window is reserved for the sign that a log or its high watermark lies beyond. */
  readonly hasEdge: { readonly before: boolean; readonly after: boolean };
  /** The left edge of the first visible offset's column. */
  readonly x: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  readonly pitch: number;
}

/** Cells get wider for long values, but only as long as this many columns still fit. */
const FEWEST_COLUMNS = 4;
const WIDEST_CELL = 104;
const NARROWEST_CELL = 20;
/** A lesson's records are at most this many times as wide as high. */
const WIDEST_ASPECT = 1.45;

function gapOf({ cellSize, log }: StageLayout): number {
  return log.width < 240 ? 5 : cellSize < 46 ? 6 : 9;
}

function columnCount(layout: StageLayout, cellWidth: number): number {
  const gap = gapOf(layout);
  return Math.max(2, Math.floor((layout.log.width + gap) / (cellWidth + gap) + 0.001));
}

/**
 * The width of a cell. The log's width is divided among the records of a lesson's longest log, or else into roughly square cells.
 * With `isWhole`, cells get narrower before a record is left out.
 */
function sharedWidth(layout: StageLayout, total: number, isWhole: boolean): number {
  const { longestLog, log, cellSize } = layout;
  const gap = gapOf(layout);
  const square = Math.max(FEWEST_COLUMNS, Math.round((log.width + gap) / (cellSize + gap)));
  const count = longestLog === null ? square : Math.max(Math.min(total, square), longestLog + 1);
  const fitting = columnCount(layout, CELL.min);
  const most = isWhole
    ? clamp(total, { min: fitting, max: columnCount(layout, NARROWEST_CELL) })
    : fitting;
  return Math.floor(
    Math.min(cellSize * WIDEST_ASPECT, (log.width + gap) / Math.min(count, most) - gap),
  );
}

/** How many offsets the page should request for a stage of this size: the most that it can show. */
export function stageColumns(size: StageSize): number {
  const layout = stageLayout({ ...size, hasController: false, internals: [] });
  return Math.max(FEWEST_COLUMNS + 2, columnCount(layout, Math.min(layout.cellSize, 44)));
}

/** The offsets that a frame shows: the end of the logs, unless the user has scrolled back. */
export function columnsOf(frame: FrameData, layout: StageLayout): Columns {
  const { view, held, windowFrom } = frame;
  const logs = view.brokers.map(({ log }) => log);
  const truncatedEnds = view.brokers.map(
    (broker) => (truncatedIn(frame, broker).at(-1)?.offset ?? -1) + 1,
  );
  const total = Math.max(...truncatedEnds, ...logs.map(({ endOffset }) => endOffset + 1));
  const font = { size: 14, mono: true };
  const widest = Math.max(
    textWidth(`${total}`, font) - 8,
    ...logs.flatMap(({ records }) => records.map(({ value }) => textWidth(value ?? 'null', font))),
  );
  const gap = gapOf(layout);
  const most = Math.min(WIDEST_CELL, (layout.log.width + gap) / FEWEST_COLUMNS - gap);
  // The essay shows its logs from offset 0, because a record that has scrolled out of view would look lost.
  const isWhole = held?.from === 0 && layout.longestLog !== null;
  const cellWidth = Math.max(Math.min(widest + 10, most), sharedWidth(layout, total, isWhole));
  const count = columnCount(layout, cellWidth);
  const from = Math.max(windowFrom, Math.min(held?.from ?? total, total - count));
  const to = Math.min(from + count, held === null || held.to >= total ? Infinity : held.to);
  const lowest = Math.min(
    ...view.brokers.map((broker) =>
      isUnusable(broker) || broker.log.endOffset <= from + 1 ? Infinity : broker.highWatermark,
    ),
  );
  const hasEdge = { before: lowest < from && to - from > 2, after: to < total };
  const pitch = cellWidth + gap;
  return {
    first: from + Number(hasEdge.before),
    end: Math.min(to, from + count - Number(hasEdge.after)),
    total,
    hasEdge,
    x: layout.log.x + (hasEdge.before ? pitch : 0),
    cellWidth,
    cellHeight: layout.cellSize,
    pitch,
  };
}

export function isInWindow({ first, end }: Columns, offset: Offset): boolean {
  return offset >= first && offset < end;
}

/** The left edge of an offset's cell. An offset outside the window is clamped to the outermost column. */
export function columnX({ first, end, x, pitch, hasEdge }: Columns, offset: Offset): number {
  const limits = { min: first - Number(hasEdge.before), max: end - 1 + Number(hasEdge.after) };
  return x + (clamp(offset, limits) - first) * pitch;
}

export function cellBox(columns: Columns, lane: Lane, offset: Offset): Box {
  const { cellWidth: width, cellHeight: height } = columns;
  return { x: columnX(columns, offset), y: lane.cellY, width, height };
}

/**
 * The x of the gap before an offset's cell, where an exclusive end such as the high watermark is drawn. It is clamped to the
 * window.
 */
export function boundaryX(columns: Columns, offset: number): number {
  const { first, end, x, pitch, cellWidth, hasEdge } = columns;
  const limits = { min: first - Number(hasEdge.before), max: end + Number(hasEdge.after) };
  return x + (clamp(offset, limits) - first) * pitch - (pitch - cellWidth) / 2;
}

export function hasBoundary({ first, end }: Columns, offset: Offset): boolean {
  return offset >= first && offset <= end;
}
