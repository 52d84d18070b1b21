/**
 * A metric's chart has one row for each line, all on the same scale, so that no line hides another:
 *
 *   broker 1  ____|‾‾‾‾‾‾  2
 *   broker 2  ___░░░░░░░░  no data
 */
import { area, curveStepAfter, scaleLinear } from 'd3';

const NAMES_WIDTH = 78;
/** The legend for gaps is below the values, and is wider than they are. */
const VALUES_WIDTH = 72;
const ROW_GAP = 7;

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
  { width, height }: { readonly width: number; readonly height: number },
) {
  const highest = Math.max(0, ...lines.map(highestOf));
  const [left, right] = [NAMES_WIDTH, width - VALUES_WIDTH];
  const x = scaleLinear([0, end], [left, right]).clamp(true);
  const rows = lines.map((line, at) => {
    const top = (at * height) / lines.length + ROW_GAP;
    const bottom = ((at + 1) * height) / lines.length;
    const y = scaleLinear([0, highest || 1], [bottom, top]);
    const shape = area<number | null>(
      (_, sample) => x(sample),
      bottom,
      (value) => y(value ?? 0),
    )
      .defined((value) => value !== null)
      .curve(curveStepAfter);
    return { ...line, bottom, fill: shape(line.values), outline: shape.lineY1()(line.values) };
  });
  return { highest, left, right, x, rows };
}
