import type { MessageView } from '../../kernel/view';
import { recordsOf } from './message-records';
import { sayingOf } from './message-saying';
import type { Message } from './messages';

/** A message as it can be drawn. */
export function messageView({ id, from, to, sentMs, dueMs, content }: Message): MessageView {
  const saying = sayingOf(content);
  return { id, kind: content.kind, from, to, sentMs, dueMs, saying, records: recordsOf(content) };
}
