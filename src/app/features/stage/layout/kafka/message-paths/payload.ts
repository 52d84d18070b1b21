import type { MessageView } from '../../../../../../core/view';
import type { Box, Point } from '../../../../../ui/layout/geometry';
import { shortenText, textWidth, wrapWords } from '../../../../../ui/layout/text';
import type { Placed } from './placement';
import { wordsOf } from './labels';

/** What stands above a message's line or beside its track: the records that it carries, then a few words. */
export interface MessagePayload {
  readonly cells: readonly CarriedCell[];
  readonly words: MessageText | null;
  /** Their second line. */
  readonly under: MessageText | null;
}

/** A line of words, on its baseline. */
export interface MessageText extends Point {
  readonly text: string;
  readonly anchor: 'start' | 'middle' | 'end';
}

/** A record on its way. The epoch is null while only its producer knows it. */
export interface CarriedCell {
  readonly box: Box;
  readonly text: string;
  readonly epoch: number | null;
}

const FONT = 11;
const CELL_HEIGHT = 13;
/** A record fills its box, letters do not: it stands so much farther from the heads on a track. */
const CELL_INSET = 2;
const NO_LOAD: MessagePayload = { cells: [], words: null, under: null };

/** Records and words of a placed message, within the room of its row. */
export function payloadOf(placed: Placed, k: number): MessagePayload {
  const { entry, lane, port, room, form } = placed;
  if (form === 'bare') return NO_LOAD;
  // Above all lanes there is no room over the line.
  const y = placed.y + (lane === null ? 14 : port === null ? -8 : 4) * k;
  if (entry.kind === 'message' && entry.traffic.message.kind !== 'ProduceReply') {
    const carried = carriedLoad(entry.traffic.message, placed, { y, k });
    if (carried !== null) return carried;
  }
  const [first = '', second] = linesOf(placed, k);
  // The controller's words stand at its side, a broker's at their track.
  const anchor = entry.route.isClients ? 'middle' : port === null ? 'end' : 'start';
  const x = { start: room.from, middle: (room.from + room.to) / 2, end: room.to - 2.5 * k }[anchor];
  const line = (text: string, shift: number): MessageText => ({
    x,
    y: y + shift * k,
    text,
    anchor,
  });
  return second === undefined
    ? { cells: [], words: line(first, 0), under: null }
    : { cells: [], words: line(first, -6), under: line(second, 6) };
}

/** One of the two best wordings on a line; else the best that fits, beside a track also on two. */
function linesOf({ entry, room: { from, to }, form }: Placed, k: number): readonly string[] {
  const within = { room: to - from, font: { size: FONT * k } };
  const fits = (text: string): boolean => textWidth(text, within.font) <= within.room;
  const texts = wordsOf(entry);
  const whole = texts.findIndex(fits);
  if (form === 'tall' && whole !== 0 && whole !== 1) {
    for (const text of texts) {
      const lines = wrapWords(text.split(' '), within);
      if (lines.length <= 2 && lines.every(fits)) return lines;
    }
  }
  return [texts[whole] ?? shortenText(texts.at(-1) ?? '', within)];
}

interface Carried {
  readonly text: string;
  readonly width: number;
  readonly epoch: number | null;
}

/** As many of its records as fit into the room, a long value cut. */
function cellWidths(
  { records }: MessageView,
  { room, k }: { room: number; k: number },
): readonly Carried[] {
  const font = { size: FONT * k, mono: true, bold: true };
  const cells: Carried[] = [];
  let taken = 0;
  for (const { value, leaderEpoch } of records) {
    const text = shortenText(value ?? 'null', { room: 22 * k, font });
    const width = Math.max(13 * k, textWidth(text, font) + 5 * k);
    taken += width + 1.5 * k;
    if (taken > room) break;
    cells.push({ text, width, epoch: leaderEpoch });
  }
  return cells;
}

/** What follows the records that are shown: how many more, and the high watermark that the message brings. */
function restWord({ saying }: MessageView, shown: number): string {
  if (saying.says !== 'records' && saying.says !== 'reply') return '';
  const more = saying.count - shown;
  const count = more > 0 ? `+${more}` : '';
  const brings = saying.says === 'reply' && saying.highWatermark >= 0;
  return brings ? `${count} HW ${saying.highWatermark}`.trimStart() : count;
}

/** The records, with what else the message brings if that fits too; null without records. */
function carriedLoad(
  message: MessageView,
  { room, port, form }: Placed,
  { y, k }: { y: number; k: number },
): MessagePayload | null {
  const from = room.from + (port === null ? 0 : CELL_INSET * k);
  const { to } = room;
  const carried = cellWidths(message, { room: to - from, k });
  if (carried.length === 0) return null;
  const taken = carried.reduce((sum, { width }) => sum + width + 1.5 * k, 0);
  const word = restWord(message, carried.length);
  const wordWidth = word === '' ? Infinity : textWidth(word, { size: FONT * k });
  const whole = taken + k + wordWidth;
  const beside = whole <= to - from;
  const below = !beside && form === 'tall' && wordWidth <= to - from;
  const top = y - (CELL_HEIGHT - 2.5 + (below ? 6 : 0)) * k;
  let x = port === null ? (from + to - (beside ? whole : taken)) / 2 : from;
  const cells = carried.map(({ text, width, epoch }) => {
    const box = { x, y: top, width, height: CELL_HEIGHT * k };
    x += width + 1.5 * k;
    return { box, text, epoch };
  });
  const at = below ? { x: from, y: y + 7 * k } : { x: x + k, y };
  const words =
    beside || below ? ({ x: at.x, y: at.y, text: word, anchor: 'start' } as const) : null;
  return { cells, words, under: null };
}
