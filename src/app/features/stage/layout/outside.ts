import type { Offset } from '../../../../core/ids';
import type { LogGrid } from './columns';

/** Whether an exclusive end lies left or right of the window. */
export function isOutside(grid: LogGrid, end: Offset): boolean {
  return end < grid.first || end > grid.beyond;
}

/** Words about an exclusive end, with a sign that points to it where it lies outside the window. */
export function pointingTo(grid: LogGrid, end: Offset, text: string): string {
  return end < grid.first ? `« ${text}` : end > grid.beyond ? `${text} »` : text;
}
