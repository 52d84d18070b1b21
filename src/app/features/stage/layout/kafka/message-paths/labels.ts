import type { EndPoint } from '../../../../../../core/ids';
import { labelText } from '../../../../../../models/kafka/narration/message-label';
import type { MessageView } from '../../../../../../core/view';
import { linkStates } from '../../../../../../models/common/messages/link-state';
import type { Point } from '../../../../../ui/layout/geometry';
import { shortenText, textWidth } from '../../../../../ui/layout/text';
import type { KafkaLayout } from '../layout';
import { isRejection, messageWords } from '../../../../space-time/layout/message-words';
import { spanText } from '../registered';
import { byRank, isNews, type Entry } from './entries';
import { kafkaStage as t } from '../../../messages/kafka-stage';

/** What a phone writes of all that is under way. */
export interface PhoneLine extends Point {
  readonly text: string;
}

const stateWords = () =>
  ({ moving: '', arrived: '', held: t().held, waits: t().waits, lost: t().lost2 }) as const;

/** What to write beside a message or a link, the longest first. */
export function wordsOf(entry: Entry): readonly string[] {
  if (entry.kind === 'message') {
    const { message, count, state, words } = entry.traffic;
    const plain = words ?? (count === 1 ? namedWords(message) : messageWords(message));
    const times =
      count > 1 && message.kind !== 'Metadata' ? plain.map((each) => `${count}× ${each}`) : plain;
    const word = stateWords()[state];
    return word === '' ? times : [...times.map((each) => `${word}${each}`), ...times];
  }
  const { link, both } = entry.state;
  const delay = spanText(link.delayMs ?? 0);
  const name = link.state === 'open' ? t().late(delay) : linkStates()[link.state];
  const broker = typeof link.to === 'number' && typeof link.from === 'number';
  const whom = broker ? (both ? ` ${link.from}–${link.to}` : ` ${link.from}→${link.to}`) : '';
  return [`${name}${whom}`, name, ...(link.state === 'open' ? [delay] : [])];
}

/** An answer to a producer begins with the record that it is about: its row of the ledger may be folded away. */
function namedWords(message: MessageView): readonly string[] {
  const words = messageWords(message);
  const [record] = message.records;
  if (message.kind !== 'ProduceReply' || record === undefined) return words;
  const name = (room: number): string =>
    shortenText(record.value ?? 'null', { room, font: { size: 11 } });
  return [
    ...words.map((each) => `${name(70)} ${each}`),
    `${name(22)} ${isRejection(message) ? '✗' : '✓'}`,
  ];
}

function nameOf(end: EndPoint): string {
  if (end === 'client') return t().aClient;
  return end === 'controller' ? t().theController : t().broker(end);
}

/** All about a message or a link. */
export function sentenceOf(entry: Entry, nowMs: number): string {
  if (entry.kind === 'link') {
    const { link, both } = entry.state;
    const delay = link.delayMs === null ? '' : t().forEachMessage(spanText(link.delayMs));
    return t().theLinkFromTo(
      nameOf(link.from),
      nameOf(link.to),
      both ? t().andBack : '',
      linkStates()[link.state],
      delay,
    );
  }
  const { message, count, state } = entry.traffic;
  const { kind, saying, from, to, sentMs, dueMs } = message;
  const times = count > 1 ? `${count} × ` : '';
  const where =
    state !== 'moving'
      ? {
          held: t().isHeld,
          waits: t().waitsAtItsReceiver,
          lost: t().wasLostHere,
          arrived: t().hasArrived,
        }[state]
      : t().sentAgoArrivesIn(
          spanText(Math.max(0, nowMs - sentMs)),
          spanText(Math.max(0, (dueMs ?? nowMs) - nowMs)),
        );
  return t().fromTo(times, kind, nameOf(from), nameOf(to), labelText(saying), where);
}

function shortNameOf(end: EndPoint): string {
  return end === 'client' ? t().client : end === 'controller' ? t().ctl : `${end}`;
}

/** One line about all that is under way, the frame’s own and then the newest first: as many as fit, and how many more. */
export function phoneLine(
  entries: readonly Entry[],
  { layout, y }: { layout: KafkaLayout; y: number },
): PhoneLine {
  const k = layout.scale;
  const font = { size: 11 * k };
  const room = layout.width - 24 * k;
  // Links that stand as they stood are told when nothing else is.
  const moving = entries.filter((entry) => entry.kind === 'message' || isNews(entry));
  const told = moving.length === 0 ? entries : byRank(moving.reverse());
  const parts: string[] = [];
  let text = '';
  for (const entry of told) {
    // The longer words of a link name its ends too.
    const words = wordsOf(entry)[entry.kind === 'link' ? 1 : 0] ?? '';
    parts.push(`${shortNameOf(entry.route.from)}→${shortNameOf(entry.route.to)}: ${words}`);
    const rest = told.length - parts.length;
    const longer = parts.join(' · ') + (rest > 0 ? ` · + ${rest}` : '');
    if (textWidth(longer, font) > room) break;
    text = longer;
  }
  return { x: 17 * k, y, text: text === '' ? shortenText(parts[0] ?? '', { room, font }) : text };
}
