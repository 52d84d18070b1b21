import type { LogRecord } from '../../../../core/log';
import type { FrameData } from '../../../../worker/protocol';
import { bottomOf, type Box } from '../../../ui/layout/geometry';
import { between } from './between';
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
export function droppedBox(
  slot: Box,
  lane: Lane,
  layout: StageLayout,
  leader: number | null,
): Box | null {
  const next = layout.lanes[lane.index + 1];
  const flagHeight = next?.brokerId !== leader ? 10 : layout.spacious ? 24 : 19;
  const floor =
    layout.stacked && lane.details !== null
      ? lane.details.y
      : next === undefined
        ? bottomOf(lane.box) + 16
        : Math.min(next.box.y + 7, next.cellY - 5) - flagHeight;
  const y = bottomOf(slot) + (layout.spacious ? 5 : 0);
  const height = Math.min(DROPPED_HEIGHT.max, floor - y);
  return height < DROPPED_HEIGHT.min ? null : { x: slot.x + 3, y, width: slot.width - 6, height };
}

/** A record on its way from its slot to that place. */
export function droppingBox(
  { box, dropsFrom = box }: { box: Box; dropsFrom?: Box },
  change: number,
): Box {
  const at = (side: keyof Box): number => between({ from: dropsFrom[side], to: box[side] }, change);
  return { x: at('x'), y: at('y'), width: at('width'), height: at('height') };
}
