/** What a message looks like in the cluster view. */
import type { MessageView } from '../../../../core/view';
import { clamp, type Box } from '../../../ui/layout/geometry';
import { labelSize, widthOf, type Line } from '../../stage/layout/labels';
import { cellText, type Cell } from '../../stage/layout/lanes';
import { wordsOf } from '../../stage/layout/message-words';
import type { View } from '../../stage/layout/replicas';
import { traffic as t } from '../../stage/messages/traffic';

/** Each box is centred on the origin. */
export type Shape = { readonly box: Box } & (
  | { readonly kind: 'record'; readonly cell: Cell; readonly isBatch: boolean }
  | { readonly kind: 'label'; readonly line: Line }
  | { readonly kind: 'dot' }
);

export const DOT: Shape = { kind: 'dot', box: centred(10, 10) };

function centred(width: number, height: number): Box {
  return { x: -width / 2, y: -height / 2, width, height };
}

/** What a message says, in ever shorter words. */
export function wordingsOf(message: MessageView, view: View): readonly string[] {
  const { kind, summary } = message;
  if (summary.says === 'metadata') return [t().newMetadata];
  if (summary.says === 'fetchFrom') return [t().fetch(summary.offset), kind];
  const [words = kind] = wordsOf(message, {
    view,
    isDetailed: false,
    showsSequences: false,
    isAboutEpochs: false,
    hasCargo: false,
    hasArrived: false,
    readNothing: false,
    count: 1,
  });
  if (summary.says === 'error') return [words, '✗'];
  return words.startsWith('✓') ? [words, '✓'] : [words];
}

export function recordShape(
  { records, summary }: MessageView,
  { size, coloursEpochs }: { size: number; coloursEpochs: boolean },
): Shape {
  const { value = null, leaderEpoch = null } = records.at(-1) ?? {};
  const width = clamp(widthOf({ text: value ?? 'null', mono: true }) + 8, { min: size, max: 64 });
  const box = centred(width, size);
  const cell = {
    box,
    ...cellText(value, { box }),
    epoch: coloursEpochs || leaderEpoch === null ? leaderEpoch : 0,
    corner: null,
  };
  return { kind: 'record', box, cell, isBatch: 'count' in summary && summary.count > 1 };
}

export function labelShape(line: Line): Shape {
  const { width, height } = labelSize([line], { padding: 3 });
  return { kind: 'label', box: centred(width, height), line };
}
