/** Where the lines and labels of a metric's chart go. */
import { curveStepAfter, line, scaleLinear } from 'd3';

export const CHART = { top: 10, left: 48, labelHeight: 15 } as const;
const LABELS_WIDTH = 100;

interface Sampled {
  readonly values: readonly (number | null)[];
}

export function highestOf({ values }: Sampled): number {
  return Math.max(0, ...values.map(Number));
}

/** `end` is the position of the right edge, in samples. */
export function layoutChart<Line extends Sampled>(
  lines: readonly Line[],
  end: number,
  { width, bottom }: { readonly width: number; readonly bottom: number },
) {
  const highest = Math.max(0, ...lines.map(highestOf));
  const right = width - LABELS_WIDTH;
  const x = scaleLinear([0, end], [CHART.left, right]).clamp(true);
  const y = scaleLinear([0, highest || 1], [bottom, CHART.top]);
  const pathOf = line<number | null>(
    (_, at) => x(at),
    (value) => y(value ?? 0),
  )
    .defined((value) => value !== null)
    .curve(curveStepAfter);
  const endOf = ({ values }: Line): number => y(values.findLast((value) => value !== null) ?? 0);
  const sorted = lines.toSorted((one, other) => endOf(one) - endOf(other));
  const places = spread(sorted.map(endOf), CHART.labelHeight, bottom);
  const placed = sorted.map((one, at) => ({
    ...one,
    path: pathOf(one.values) ?? '',
    labelY: places[at] ?? 0,
  }));
  return { highest, right, x, placed };
}

/** Moves labels apart, so that each has `height` px and the last is not below `bottom`. `wanted` is ascending. */
function spread(wanted: readonly number[], height: number, bottom: number): number[] {
  let above = -Infinity;
  return wanted.map((y, at) => {
    above = Math.min(Math.max(y, above + height), bottom - (wanted.length - 1 - at) * height);
    return above;
  });
}
