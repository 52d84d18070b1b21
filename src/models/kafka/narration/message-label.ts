import { messageLabels as t } from '../messages/message-label';
import type { MessageSummary } from '../../../core/message-summary';
import { braces, series } from '../../../i18n/words';

/** What a message says, in a few words, in the language that is chosen. */
export function labelText(saying: MessageSummary): string {
  switch (saying.says) {
    case 'error':
      return saying.error;
    case 'records':
      return series([t().records(saying.count), `acks=${saying.acks}`]);
    case 'appended':
      return t().offset(saying.offset ?? '?');
    case 'fetchFrom':
      return t().fetchFrom(saying.offset, saying.leaderEpoch);
    case 'reply': {
      const { count, highWatermark } = saying;
      return series([count === 0 ? t().nothing : t().records(count), `HW ${highWatermark}`]);
    }
    case 'diverging':
      return t().divergingAt(saying.offset);
    case 'end':
      return t().end(saying.offset);
    case 'proposedIsr':
      return `ISR ${braces(saying.isr)}?`;
    case 'registeredIsr':
      return `ISR ${braces(saying.isr)}`;
    case 'brokerEpoch':
      return `broker epoch ${saying.epoch}`;
    case 'metadata':
      return t().upTo(saying.end - 1);
    case 'readFrom':
      return t().from(saying.offset);
    case 'ask':
      return saying.api;
    case 'setting':
      return `${saying.name}=${saying.value}`;
    case 'unregister':
      return t().unregister(saying.broker);
    default:
      return t()[saying.says];
  }
}

/** The same in as few letters as the stage has room for, beside a word that tells the kind of message. */
export function shortLabelText(saying: MessageSummary): string {
  switch (saying.says) {
    case 'records':
      return t().records(saying.count);
    case 'appended':
      return `${saying.offset ?? '?'}`;
    case 'fetchFrom':
      return `${saying.offset} e${saying.leaderEpoch}`;
    case 'reply': {
      const { count, highWatermark } = saying;
      return `${count === 0 ? '' : `${t().rec(count)} `}HW ${highWatermark}`;
    }
    case 'diverging':
      return t().truncateTo(saying.offset);
    case 'proposedIsr':
      return `ISR {${saying.isr.join()}}?`;
    case 'registeredIsr':
      return `ISR {${saying.isr.join()}}`;
    case 'metadata':
      return t().to(saying.end - 1);
    case 'readFrom':
      return `${saying.offset}`;
    default:
      return labelText(saying);
  }
}
