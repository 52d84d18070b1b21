/** Logs print offsets but no records, so a replica's log is a plain bar. Bars keep the order of offsets, not their scale. */
import { scalePoint } from 'd3';
import type { ExplainedEvent } from '../../explain/explanation';
import { clamp, type Box } from '#app/ui/layout/geometry';
import { laneOf, type StageLayout } from '#app/drawing/layout';
import { labelSize, widthOf, type Text, type Watermark } from '#app/drawing/parts';
import t from '#texts/incident-stage';
import descriptions from '#texts/descriptions';
import stage from '#texts/stage';

export interface OffsetBar {
  readonly broker: number;
  readonly box: Box;
  /** The width of the part below the replica's high watermark; null if that is unknown. */
  readonly committed: number | null;
  readonly texts: readonly Text[];
}

export interface OffsetMarks {
  readonly bars: readonly OffsetBar[];
  readonly watermarks: readonly Watermark[];
}

export function offsetMarks(
  { offsets, situation }: ExplainedEvent,
  layout: StageLayout,
): OffsetMarks {
  const values = [
    ...new Set([
      0,
      ...offsets.flatMap(({ endOffset, highWatermark }) => [endOffset ?? 0, highWatermark ?? 0]),
    ]),
  ].sort((one, other) => one - other);
  const log = { ...layout.log, width: layout.epochX - layout.log.x };
  const step = Math.min(70, (log.width * 0.36) / Math.max(1, values.length - 1));
  const lengths = scalePoint(values, [0, step * (values.length - 1)]);
  const lengthOf = (offset: number): number => lengths(offset) ?? 0;
  const height = Math.min(30, layout.cellSize - 6);
  const bars: OffsetBar[] = [];
  const watermarks: Watermark[] = [];
  for (const { broker, endOffset, highWatermark } of offsets) {
    const lane = laneOf(layout, broker);
    if (lane === undefined || bars.some((bar) => bar.broker === broker)) continue;
    const y = lane.middleY;
    const box = {
      x: log.x,
      y: y - height / 2,
      width: lengthOf(endOffset ?? highWatermark ?? 0),
      height,
    };
    const room = log.width - box.width - 10;
    const wordings =
      endOffset === null
        ? [t().logEndUnknown]
        : [t().logEnd(endOffset), t().logEndShort(endOffset)];
    const text = wordings.find((each) => widthOf({ text: each }) <= room) ?? wordings.at(-1) ?? '';
    const committed = highWatermark === null ? null : Math.min(box.width, lengthOf(highWatermark));
    bars.push({ broker, box, committed, texts: [{ text, x: box.x + box.width + 10, y }] });
    if (highWatermark === null) continue;

    const x = log.x + lengthOf(highWatermark);
    const common = {
      key: `${broker}`,
      brokerId: broker,
      x,
      bottom: box.y + height + 3,
    };
    if (situation.leader !== broker) {
      const tooltip = descriptions().replicaWatermark(broker, highWatermark);
      watermarks.push({ ...common, top: box.y - 4, flag: null, tooltip });
      continue;
    }
    const tooltip = descriptions().leaderWatermark(highWatermark);
    const lines = [{ text: stage().highWatermark(highWatermark), bold: true }];
    const size = labelSize(lines, 4);
    const left = clamp(x - size.width / 2, { min: log.x - 7, max: log.x + log.width - size.width });
    const flagBox = { x: left, y: box.y - size.height - 5, ...size };
    const flag = {
      key: 'flag',
      testId: 'flag',
      box: flagBox,
      lines,
      tone: 'ink',
      look: 'flag',
      tooltip,
    } as const;
    watermarks.push({ ...common, top: box.y - 6, flag, tooltip });
  }
  return { bars, watermarks };
}
