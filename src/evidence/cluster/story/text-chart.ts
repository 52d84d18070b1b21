import { number } from '../../../i18n/format';
import type { Point } from '../history/series';
import { clusterReport as t } from './messages/cluster-report';

const COLUMNS = 48;
/** From none to the peak. */
const BARS = '_.:=#';

/** The series as a line of bars for each count that ever rises above zero. A column shows the peak of its period. */
export function textChart(series: readonly Point[]): string[] {
  const [from = 0, to = 0] = [series[0]?.time, series.at(-1)?.time];
  const columnOf = (time: number): number =>
    Math.min(COLUMNS - 1, Math.floor(((time - from) / (to - from)) * (COLUMNS - 1)));
  return (['underReplicated', 'offline'] as const).flatMap((name) => {
    const peaks = new Array<number>(COLUMNS).fill(0);
    for (const [index, point] of series.entries()) {
      const next = series[index + 1];
      const first = columnOf(point.time);
      const last = Math.max(first, next === undefined ? COLUMNS - 1 : columnOf(next.time) - 1);
      for (let column = first; column <= last; column += 1)
        peaks[column] = Math.max(peaks[column] ?? 0, point[name]);
    }
    const peak = Math.max(...peaks);
    if (peak === 0) return [];
    const bars = peaks.map((count) => BARS[Math.ceil((count / peak) * (BARS.length - 1))]);
    return `${bars.join('')}  ${t().peak(t()[name], number(peak))}`;
  });
}
