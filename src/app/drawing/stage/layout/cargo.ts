/** The way of a record in flight: out of the end of the sender's log, along its arrow, and into the receiver's empty slot. */
import { brokerOf, type MessageView } from '../../../../core/view';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import { clamp, type Box, type Point } from '../../../ui/layout/geometry';
import { aisleTo, type Size } from './aisles';
import { between } from './between';
import { cellBox } from './columns';
import { centerOf, widthOf } from './labels';
import { laneOf } from './layout';
import { lengthOf, pathOf, type Path } from './paths';
import type { Load } from './placer';
import type { Ground } from './routes';

export interface Cargo extends Load {
  /** The share of its way at which it is drawn before it has made any progress. */
  readonly headStart: number;
  /** The size that it grows to as it enters its slot; null if it enters none. */
  readonly slot: Size | null;
}

/** A message starts this far along its arrow, so that a still shows it on the way in the frame that sends it. */
export const HEAD_START = 0.4;
/** A record in flight is smaller than a stored one, so that it fits between the rows. */
const HEIGHT = { wide: 36, stacked: 28 };

export function cargoOf(
  { message, progress, lost }: Flight,
  arrow: Path,
  { frame, shown, ground }: { frame: FrameData; shown: FrameData; ground: Ground },
): Cargo {
  const { layout, columns, solids: obstacles } = ground;
  const height = Math.min(columns.cellHeight, HEIGHT[layout.stacked ? 'stacked' : 'wide']);
  const text = message.records[0]?.value ?? 'null';
  const width = clamp(widthOf({ text, mono: true }) + 10, { min: height, max: columns.cellWidth });
  const slotOf = (end: typeof message.to): Box | null => {
    const lane = laneOf(layout, end);
    const log = lane && brokerOf(shown.view, lane.brokerId)?.log;
    return lane && log ? cellBox(columns, lane, log.endOffset) : null;
  };
  // At the left of a lane, it turns before it reaches the broker's name.
  const turnX = layout.cluster.x - (layout.head === 'badge' ? 6 : 22);
  const turning = arrow.map(({ x, y }) => ({
    x: x < layout.cluster.x ? Math.min(x, turnX) : x,
    y,
  }));
  const aisle = (slot: Box | null, from: Point | undefined): Path =>
    slot && from ? aisleTo(centerOf(slot), { from, radius: height / 2, obstacles }) : [];
  const [source, slot] = [
    slotOf(message.from),
    lost || isTurnedAway(message, frame, shown) ? null : slotOf(message.to),
  ];
  const out = source && [
    { ...centerOf(source), x: source.x },
    ...aisle(source, turning[0]).toReversed(),
  ];
  const path = pathOf(...(out ?? []), ...turning, ...aisle(slot, turning.at(-1)));
  const before = lengthOf(out ?? []);
  const headStart =
    (message.to === 'client' ? HEAD_START * before : before + HEAD_START * lengthOf(turning)) /
    Math.max(1, lengthOf(path));
  const share = between({ from: headStart, to: 1 }, Math.min(1, progress));
  return { path, size: { width, height }, share, headStart, slot };
}

/** Whether a message arrives by `frame` without being appended, as one that is rejected, recognized as a retry or queued. */
function isTurnedAway({ id, from, to }: MessageView, frame: FrameData, shown: FrameData): boolean {
  // An implied message is in no view.
  if (id < 0) return frame.event.type === 'ProduceRejected' && from === 'client';
  if (typeof to !== 'number' || frame.view.messages.some((each) => each.id === id)) return false;
  const [was, is] = [shown, frame].map(({ view }) => brokerOf(view, to)?.log.endOffset);
  return was === is;
}
