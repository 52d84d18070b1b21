import type { LeaderEpoch } from '../../core/ids';
import type { MessageView } from '../../core/view';
import { recordsOf } from './message-records';
import { summaryOf } from './message-summary';
import type { Content, Message } from './protocol';

/** A message as it can be drawn. */
export function messageView({ id, from, to, sentMs, dueMs, content }: Message): MessageView {
  const saying = summaryOf(content);
  const records = recordsOf(content);
  const requestLeaderEpoch = requestLeaderEpochOf(content);
  return { id, kind: content.kind, from, to, sentMs, dueMs, saying, records, requestLeaderEpoch };
}

function requestLeaderEpochOf(content: Content): LeaderEpoch | null {
  if (content.kind === 'AlterPartition') return content.leaderEpoch;
  if (content.kind === 'ClientRequest') return content.currentLeaderEpoch;
  if (content.kind === 'AlterPartitionReply' || content.kind === 'ClientReply') {
    return content.requestLeaderEpoch ?? null;
  }
  return 'request' in content && typeof content.request === 'object'
    ? content.request.leaderEpoch
    : null;
}
