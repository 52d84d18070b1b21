import type { Offset } from '#core/ids';
import type { FrameData } from '#worker/protocol/index';
import { clamp, type Box } from '../../../ui/layout/geometry';
import { textWidth } from '../../../ui/layout/text';
import {
  ROOM_BESIDE_LOG,
  stageLayout,
  type Lane,
  type StageLayout,
  type StageSize,
} from './layout';
import { truncatedIn } from './truncation';

/** The offsets that are shown. An offset has the same x in every lane. */
export interface Columns {
  /** The first offset and the exclusive end. */
  readonly first: number;
  readonly end: Offset;
  /** How many offsets there are in all, including the longest log's empty slot. */
  readonly total: number;
  readonly x: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  readonly pitch: number;
}

/** Cells get wider for long values, but not if fewer than this many would fit. */
const FEWEST_COLUMNS = 4;
const WIDEST_CELL = 104;
/** A lesson's records are at most this many times as wide as high. */
const WIDEST_ASPECT = 1.38;
/** The room that a log leaves for fetches and notes, unless a lesson's log fits without scrolling. */
const NOTE_ROOM = 110;

function gapOf({ cellSize, longestLog, log }: StageLayout): number {
  return cellSize < 46 ? 6 : longestLog !== null && log.width >= 330 ? 12 : 8;
}

function columnCount(layout: StageLayout, cellWidth: number, spared = 0): number {
  const gap = gapOf(layout);
  return Math.max(2, Math.floor((layout.log.width - spared + gap) / (cellWidth + gap) + 0.001));
}

/** Records grow into the room that a lesson's longest log leaves. Without a lesson, logs have no known end. */
function fittedWidth(layout: StageLayout, total: number): number {
  const { longestLog, log, cellSize, stacked } = layout;
  if (longestLog === null) return 0;
  const count = Math.max(total, longestLog + 1);
  const shareOf = (room: number, cells: number): number => room / cells - gapOf(layout);
  const roomy = Math.min(cellSize * WIDEST_ASPECT, shareOf(log.width - ROOM_BESIDE_LOG, count));
  if (stacked) return Math.floor(roomy);
  // In a short row, a note goes on its lower edge.
  const tight = Math.min(
    cellSize * WIDEST_ASPECT,
    shareOf(log.width - NOTE_ROOM, Math.max(1, count - 1)),
    shareOf(log.width, count),
  );
  return Math.floor(Math.max(roomy, tight));
}

/** How many offsets the page should request for a stage of this size: the most that it can show. */
export function stageColumns(size: StageSize): number {
  const layout = stageLayout({ ...size, hasController: false, internals: [] });
  return columnCount(layout, Math.min(layout.cellSize, 44));
}

/** The window of a frame: the end of the logs, unless the user has moved it. */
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
  const cellWidth = Math.max(
    clamp(widest + 10, { min: layout.cellSize, max: most }),
    fittedWidth(layout, total),
  );
  const fitting = columnCount(layout, cellWidth);
  const fewer = Math.max(FEWEST_COLUMNS + 1, columnCount(layout, cellWidth, NOTE_ROOM));
  const count =
    layout.rows !== null && (total > fitting || layout.longestLog === null)
      ? Math.min(fitting, fewer)
      : fitting;
  const first = Math.max(windowFrom, Math.min(held?.from ?? total, total - count));
  return {
    first,
    end: Math.min(first + count, held === null || held.to >= total ? Infinity : held.to),
    total,
    x: layout.log.x,
    cellWidth,
    cellHeight: layout.cellSize,
    pitch: cellWidth + gap,
  };
}

export function isInWindow({ first, end }: Columns, offset: Offset): boolean {
  return offset >= first && offset < end;
}

/** The left edge of an offset's cell, or of the nearest one in the window. */
export function columnX({ first, end, x, pitch }: Columns, offset: Offset): number {
  return x + (clamp(offset, { min: first, max: end - 1 }) - first) * pitch;
}

export function cellBox(columns: Columns, lane: Lane, offset: Offset): Box {
  const { cellWidth: width, cellHeight: height } = columns;
  return { x: columnX(columns, offset), y: lane.cellY, width, height };
}

/** The boundary before an offset, where an exclusive end is drawn, or the window's nearest edge. */
export function boundaryX({ first, end, x, pitch, cellWidth }: Columns, offset: number): number {
  return x + (clamp(offset, { min: first, max: end }) - first) * pitch - (pitch - cellWidth) / 2;
}
