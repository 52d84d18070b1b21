import type { LogRecord } from '#core/log';
import type { FrameData } from '#worker/protocol/index';
import { bottomOf, type Box } from '../../../ui/layout/geometry';
import type { Broker } from './replicas';
import type { Lane } from './regions';

const DROPPED_HEIGHT = 34;

/** The records that a broker truncates in this frame, or truncated earlier while the truncation is still the subject. */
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

/** The box of a truncated record, under its former slot so that a new record can take the slot; null if the row has no space. */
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
