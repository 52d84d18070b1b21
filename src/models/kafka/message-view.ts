import type { MessageView } from '../../core/view';
import { recordsOf } from './message-records';
import { summaryOf } from './message-summary';
import type { Message } from './protocol';

/** A message as it can be drawn. */
export function messageView({ id, from, to, sentMs, dueMs, content }: Message): MessageView {
  const saying = summaryOf(content);
  return { id, kind: content.kind, from, to, sentMs, dueMs, saying, records: recordsOf(content) };
}
