import type { LogRecord } from '#core/log';
import type { FrameData } from '#worker/protocol/index';
import { bottomOf, type Box } from '../../../ui/layout/geometry';
import type { Broker } from './replicas';
import type { Lane } from './regions';

const DROPPED_HEIGHT = 34;

/** The records that a broker truncates in this frame, or has truncated while that is the subject. */
export function truncatedIn(
  { subject, event }: FrameData,
  { brokerId }: Broker,
): readonly LogRecord[] {
  const found = [
    ...(subject.highlights.includes('truncation') ? subject.events : []),
    event,
  ].findLast((each) => each.type === 'LogTruncated' && each.broker === brokerId);
  return found?.type === 'LogTruncated' ? found.removed : [];
}

/** Where a truncated record comes to rest: under its slot, which is then free for another. Null if its row has no room for that. */
export function droppedBox(slot: Box, { dropped }: Lane): Box | null {
  if (dropped === null) return null;
  const y = bottomOf(slot) + 4;
  return {
    x: slot.x + 3,
    y,
    width: slot.width - 6,
    height: Math.min(DROPPED_HEIGHT, bottomOf(dropped) - y),
  };
}
