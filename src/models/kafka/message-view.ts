import type { LeaderEpoch } from '../../core/ids';
import type { MessageView } from '../../core/view';
import { recordsOf } from './message-records';
import { summaryOf } from './message-summary';
import { clientNameOf, type Content, type Message } from './protocol';

/** A message as it can be drawn. */
export function messageView({ id, from, to, sentMs, dueMs, content }: Message): MessageView {
  const summary = summaryOf(content);
  const records = recordsOf(content);
  const requestLeaderEpoch = requestLeaderEpochOf(content);
  const { kind } = content;
  const view = { id, kind, from, to, sentMs, dueMs, summary, records, requestLeaderEpoch };
  const client = clientNameOf(content);
  return client === undefined ? view : { ...view, client, background: isBackground(content) };
}

function isBackground(content: Content): boolean {
  if (content.kind === 'ClientRequest') return content.api === 'Fetch';
  if (content.kind !== 'ClientReply') return content.kind.startsWith('ClientMetadata');
  return content.answer.api === 'Fetch' && content.records.length === 0;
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
