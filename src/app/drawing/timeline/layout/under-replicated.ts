/** The number of under-replicated partitions over time, as a stepped area. */
import { area, max } from 'd3';
import type { FrameIndex } from '#core/ids';
import type { Overview } from '#worker/protocol/index';
import { between } from '../../../ui/layout/geometry';
import t from '#texts/timeline';
import { firstThatFits, FONT_SIZE } from './layout';
import type { FrameScale } from './scale';

type Levels = NonNullable<Overview['underReplicated']>;

export interface UnderReplicatedMarks {
  readonly path: string;
  /** `x` is the start of the text, and `y` its baseline. */
  readonly labels: readonly { frame: FrameIndex; text: string; x: number; y: number }[];
  readonly description: string;
}

const LABEL_PADDING = 6;
/** A lower area has its label above it. */
const LABEL_HEIGHT = FONT_SIZE + 5;

/** The marks from the first frame to `until` (exclusive), scaled to the row. */
export function underReplicatedMarks(
  levels: Levels,
  { top, bottom }: { readonly top: number; readonly bottom: number },
  scale: FrameScale,
  until: number,
): UnderReplicatedMarks {
  const intervals = levels.map(({ frame, value }, index) => ({
    frame,
    count: value ?? 0,
    ends: [frame, levels[index + 1]?.frame ?? until].map((at) => scale.start(at)),
  }));
  const most = max(intervals, ({ count }) => count) ?? 0;
  const y = (count: number): number =>
    between({ from: bottom, to: top + 2 }, count / Math.max(2, most));
  const corners = intervals.flatMap(({ count, ends }) => ends.map((x) => ({ x, count })));
  const outline = area<(typeof corners)[number]>()
    .defined(({ count }) => count > 0)
    .x(({ x }) => x)
    .y0(bottom)
    .y1(({ count }) => y(count));
  const peak = intervals.find(({ count }) => count === most);
  return {
    path: outline(corners) ?? '',
    labels: intervals.flatMap(({ frame, count, ends: [from = 0, to = 0] }) => {
      const room = to - from - LABEL_PADDING - 2;
      const text =
        count === 0 ? null : firstThatFits([t().partitionCount(count), `${count}`], room);
      if (text === null) return [];
      const isInside = bottom - y(count) >= LABEL_HEIGHT;
      const baseline = isInside ? (bottom + y(count)) / 2 + FONT_SIZE * 0.36 : y(count) - 4;
      return { frame, text, x: from + LABEL_PADDING, y: baseline };
    }),
    description:
      peak === undefined || most === 0
        ? t().neverUnderReplicated
        : t().mostUnderReplicated(most, peak.frame),
  };
}

/** The name of the row, in two lines where it has a hyphen. */
export function underReplicatedName(): readonly string[] {
  return t().underReplicatedRow.split(/(?<=-)/);
}
