import type { LogRecord } from '../../../../core/log';
import type { FrameData } from '../../../../worker/protocol';
import type { Broker } from './replicas';

/** How many truncated records are drawn after a log that has grown again. */
const REPLACED_SHOWN = 2;

/**
 * The records that a broker has just truncated, while that is the subject. Each is drawn in the column of its offset, or
 * after the log if other records have taken its place.
 */
export function truncatedIn(
  { subject }: FrameData,
  { brokerId, log }: Broker,
): readonly (LogRecord & { readonly column: number })[] {
  const event = subject.events.findLast(
    (each) => each.type === 'LogTruncated' && each.broker === brokerId,
  );
  if (event?.type !== 'LogTruncated' || !subject.topics.includes('truncation')) return [];
  const shift = Math.max(0, log.endOffset - event.to);
  return event.removed
    .slice(0, shift > 0 ? REPLACED_SHOWN : Infinity)
    .map((record) => ({ ...record, column: record.offset + shift }));
}
