import type { Offset } from '../../../../core/ids';
import type { MiniMapMark } from './mini-map';

/** Where a key takes the first offset of the window, not clamped; undefined for a key that does not move it. */
export function firstAfterKey(
  { first, latest, records }: MiniMapMark,
  key: string,
): Offset | undefined {
  return {
    ArrowLeft: first - 1,
    ArrowRight: first + 1,
    PageUp: first - records,
    PageDown: first + records,
    Home: 0,
    End: latest,
  }[key];
}

/** The first offset of the window whose middle stands at `x` on the bar, not clamped. */
export function firstAround({ whole, window, latest }: MiniMapMark, x: number): Offset {
  const way = Math.max(1, whole.width - window.width);
  return Math.round(((x - whole.x - window.width / 2) / way) * latest);
}
