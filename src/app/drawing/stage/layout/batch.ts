/** The records in a message. Several are a stack that names their range. */
import { boxAt } from '../../../ui/layout/geometry';
import type { MessageView } from '#core/view';
import type { Emphasis } from './emphasis';
import { widthOf } from './labels';
import { cellText, type Cell } from './lanes';
import type { Tweened } from './tween';

export interface Batch extends Cell, Tweened<Cell> {
  readonly isStack: boolean;
  /** Whether its receiver will know that it is committed. */
  readonly isCommitted: boolean;
}

/** Around the origin; null without records. */
export function batchOf(
  message: MessageView,
  look: { size: number; emphasis: Emphasis; widest: number },
  /** How many like requests the message stands for. */
  requests: number,
): Batch | null {
  const { records, summary, kind } = message;
  const { size, widest } = look;
  const { coloursEpochs, withheld } = look.emphasis;
  const [first] = records;
  if (first === undefined) return null;
  const count =
    'count' in summary ? summary.count : (message.handling?.recordCount ?? records.length);
  // “a–d” would read as four records.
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
