import type { LogRecord } from '#core/log';
import type { FrameData } from '#worker/protocol/index';
import { bottomOf, type Box } from '../../../ui/layout/geometry';
import type { Lane, StageLayout } from './layout';
import type { Broker } from './replicas';

const DROPPED_HEIGHT = { min: 15, max: 34 };

/** The records that a broker truncates in this frame, or has truncated while that is the subject. */
export function truncatedIn(
  { subject, event }: FrameData,
  { brokerId }: Broker,
): readonly LogRecord[] {
  const found = [...(subject.topics.includes('truncation') ? subject.events : []), event].findLast(
    (each) => each.type === 'LogTruncated' && each.broker === brokerId,
  );
  return found?.type === 'LogTruncated' ? found.removed : [];
}

/** Where a truncated record comes to rest: under its slot, which is then free for another. Null if the rows are too close. */
export function droppedBox(slot: Box, lane: Lane, layout: StageLayout): Box | null {
  const next = layout.lanes[lane.index + 1];
  const flagHeight = next?.progress === null ? 0 : layout.spacious ? 24 : 19;
  const floor =
    layout.hasDetailsBelow && lane.details !== null
      ? lane.details.y
      : next === undefined
        ? Math.min(bottomOf(lane.box) + 26, bottomOf(layout.cluster) + 16)
        : Math.min(next.box.y + (layout.head === 'badge' ? 6 : 0), next.cellY - 3) - flagHeight;
  const y = bottomOf(slot) + (layout.spacious ? 5 : 1);
  const height = Math.min(DROPPED_HEIGHT.max, floor - y);
  return height < DROPPED_HEIGHT.min ? null : { x: slot.x + 3, y, width: slot.width - 6, height };
}
