import type { FrameData } from '../../../../worker/protocol';
import type { Moment } from '../../../run/moment';

/** The stage computes a new still for every new object, so each frame is copied only once. */
const copies = new WeakMap<FrameData, FrameData>();

/**
 * A clock frame that follows a truncation in the same step, with the truncation as its event, so that the step ends
 * with the removed records in view. Null for any other frame.
 */
export function withLastTruncation({ before, frame }: Moment): FrameData | null {
  if (frame.event.type !== 'ClockAdvanced') return null;
  if (before?.event.type !== 'LogTruncated' || before.step !== frame.step) return null;
  const copy = copies.get(frame) ?? { ...frame, event: before.event };
  copies.set(frame, copy);
  return copy;
}
