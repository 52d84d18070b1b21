/** Draws the records that a message carries. Several records become a stack, labelled with their range. */
import { boxAt } from '../../../ui/layout/geometry';
import type { MessageView } from '#core/view';
import type { Emphasis } from './emphasis';
import { widthOf } from './labels';
import { cellText, type Cell } from './lanes';
import type { Tweened } from './tween';

export interface Batch extends Cell, Tweened<Cell> {
  readonly isStack: boolean;
  /** Whether the records are drawn as committed, because the receiver of the message will know that they are. */
  readonly isCommitted: boolean;
}

/** The mark for a message's records, centred on the origin; null if the message has no records. */
export function batchOf(
  message: MessageView,
  look: { size: number; emphasis: Emphasis; widest: number },
  /** How many similar requests the mark represents. */
  requests: number,
): Batch | null {
  const { records, summary, kind } = message;
  const { size, widest } = look;
  const { coloursEpochs, withheld } = look.emphasis;
  const [first] = records;
  if (first === undefined) return null;
  const count =
    'count' in summary ? summary.count : (message.handling?.recordCount ?? records.length);
  // Two values get a comma, because “a–d” would read as four records.
  const values = `${first.value}${count === 2 ? ',' : '–'}${records.at(-1)?.value}`;
  const offsets =
    first.offset === null ? `×${count}` : `${first.offset}–${first.offset + count - 1}`;
  const isStack = count > 1 || requests > 1;
  const ranges = [...(count === records.length && values.length <= 5 ? [values] : []), offsets];
  const wordings = requests > 1 ? [] : count === 1 ? [first.value ?? 'null'] : ranges;
  const text =
    wordings.find((each) => !isStack || widthOf({ text: each, mono: true }) + 4 <= widest) ??
    `×${requests > 1 ? requests : count}`;
  const width = Math.min(widest, Math.max(size, widthOf({ text, mono: true }) + 5));
  const box = boxAt({ x: 0, y: 0 }, { width, height: size });
  return {
    box,
    ...cellText(text, { box: { ...box, height: size * 1.3 } }),
    epoch: coloursEpochs || first.leaderEpoch === null ? first.leaderEpoch : 0,
    corner: null,
    isStack,
    isCommitted:
      kind === 'ClientReply' ||
      withheld.includes('uncommitted') ||
      (summary.says === 'reply' && summary.highWatermark >= (first.offset ?? 0) + count),
  };
}
