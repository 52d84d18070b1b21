import { provenAt, type Point } from '../history/series';
import { peakText } from './chart';
import t from '#texts/cluster-report';

const COLUMNS = 48;
/** From none to the peak. */
const BARS = '_.:=#';
const UNPROVEN = '?';

/** The series as a line of bars for each count that ever rises above zero. */
export function textChart(series: readonly Point[]): string[] {
  const lines = (['underReplicated', 'offline'] as const).flatMap((name) => {
    const seen = columnsOf(series, (point) => point[name]);
    const proven = columnsOf(series, (point) => provenAt(point)[name]);
    const peak = Math.max(...seen);
    if (peak === 0) return [];
    const barOf = (count = 0) => BARS[Math.ceil((count / peak) * (BARS.length - 1))];
    const bars = seen.map((count, at) =>
      barOf(count) === barOf(proven[at]) ? barOf(count) : UNPROVEN,
    );
    return `${bars.join('')}  ${peakText(series, name)}`;
  });
  return lines.some((line) => line.includes(UNPROVEN))
    ? [...lines, `${UNPROVEN.padStart(COLUMNS)}  ${t().unproven}`]
    : lines;
}

/** A column has the peak of its period. */
function columnsOf(series: readonly Point[], countAt: (point: Point) => number): number[] {
  const [from = 0, to = 0] = [series[0]?.time, series.at(-1)?.time];
  const columnOf = (time: number): number =>
    Math.min(COLUMNS - 1, Math.floor(((time - from) / (to - from)) * (COLUMNS - 1)));
  const peaks = new Array<number>(COLUMNS).fill(0);
  for (const [index, point] of series.entries()) {
    const next = series[index + 1];
    const first = columnOf(point.time);
    const last = Math.max(first, next === undefined ? COLUMNS - 1 : columnOf(next.time) - 1);
    for (let column = first; column <= last; column += 1)
      peaks[column] = Math.max(peaks[column] ?? 0, countAt(point));
  }
  return peaks;
}
