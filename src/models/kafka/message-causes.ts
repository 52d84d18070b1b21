import type { EventType } from '../../core/event';
import type { FrameIndex, Ms } from '../../core/ids';
import type { Journey } from '../../engine/journeys';
import type { Rows } from '../../engine/rows';

/** The events at which a kind of message is sent, and the end of the message that they are about. */
const SENT_AT: Readonly<Record<string, { kinds: readonly EventType[]; about?: 'from' | 'to' }>> = {
  Fetch: {
    kinds: ['FollowerFetched', 'BecameFollower', 'LogTruncated', 'FollowerHighWatermarkMoved'],
    about: 'from',
  },
  FetchReply: { kinds: ['FetchAnswered'], about: 'to' },
  AlterPartition: { kinds: ['IsrChangeProposed'] },
  AlterPartitionReply: { kinds: ['PartitionChanged', 'AlterPartitionAnswered'] },
  Metadata: { kinds: ['PartitionChanged', 'BrokerRegistrationChanged', 'ConfigChanged'] },
};

/** The frame that made its sender send a message; null for routine, which has no frame, and answers to clients. */
export function causeOfJourney(
  rows: Rows,
  journey: Pick<Journey, 'kind' | 'from' | 'to'> & { sent: { frame: FrameIndex; ms: Ms } },
): FrameIndex | null {
  const { kind, from, sent } = journey;
  if (from === 'client') return sent.frame;
  const { kinds = [], about } = SENT_AT[kind] ?? {};
  for (let at = sent.frame; (rows.nowMs[at] ?? -1) >= sent.ms; at -= 1) {
    if (rows.nowMs[at] !== sent.ms || !kinds.some((one) => one === rows.kinds[at])) continue;
    if (about === undefined || rows.subjects[at] === journey[about]) return at;
  }
  return null;
}
