/** What a message looks like in the cluster view, and where on its path that covers no text. */
import { range } from 'd3';
import type { MessageView } from '../../../../core/view';
import { bottomOf, clamp, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { intersects, labelSize, textBox, widthOf, type Line } from '../../stage/layout/labels';
import { cellText, type Cell } from '../../stage/layout/lanes';
import { SIGN_RADIUS } from '../../stage/layout/links';
import { wordsOf } from '../../stage/layout/message-words';
import { lengthOf, pointAlong, type Path } from '../../stage/layout/paths';
import type { View } from '../../stage/layout/replicas';
import { traffic as t } from '../../stage/messages/traffic';
import type { Grid } from './grid';
import type { ClusterScene } from './scene';

/** Each box is centred on the origin. */
export type Shape = { readonly box: Box } & (
  | { readonly kind: 'record'; readonly cell: Cell; readonly isBatch: boolean }
  | { readonly kind: 'label'; readonly line: Line }
  | { readonly kind: 'dot' }
);

export const DOT: Shape = { kind: 'dot', box: around({ x: 0, y: 0 }, 10, 10) };
/** The distance between two places that are tried. */
const STEP = 3;

function around({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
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

export function recordShape({ records, summary }: MessageView, size: number): Shape {
  const { value = null, leaderEpoch = null } = records.at(-1) ?? {};
  const width = clamp(widthOf({ text: value ?? 'null', mono: true }) + 8, { min: size, max: 64 });
  const box = around({ x: 0, y: 0 }, width, size);
  const cell = { box, ...cellText(value, { box }), epoch: leaderEpoch, corner: null };
  return { kind: 'record', box, cell, isBatch: 'count' in summary && summary.count > 1 };
}

export function labelShape(line: Line): Shape {
  const { width, height } = labelSize([line], { padding: 3 });
  return { kind: 'label', box: around({ x: 0, y: 0 }, width, height), line };
}

export function obstaclesOf({
  rows,
  topics,
  columns,
  cards,
  links,
  hint,
}: ClusterScene): readonly Box[] {
  return [
    ...[...rows.flatMap(({ texts }) => texts), ...topics.map(({ text }) => text), ...hint].map(
      textBox,
    ),
    ...columns.flatMap(({ heading }) => heading.map((text) => grow(textBox(text), 3))),
    ...rows.flatMap(({ badge }) => (badge === null ? [] : around(badge, 40, 40))),
    ...columns.flatMap(({ replicas }) => replicas.map(({ box }) => grow(box, -2))),
    ...cards.map(({ box }) => grow(box, -3)),
    ...links.map(({ sign }) => around(sign, 2 * SIGN_RADIUS, 2 * SIGN_RADIUS)),
  ];
}

export function boxAt({ box }: Shape, path: Path, share: number): Box {
  return around(pointAlong(path, share), box.width, box.height);
}

/** The share of a path, nearest to `wanted`, at which a shape covers nothing. */
export function freeShare(
  shape: Shape,
  { path, wanted, taken, grid }: { path: Path; wanted: number; taken: readonly Box[]; grid: Grid },
): number | undefined {
  const steps = Math.ceil(lengthOf(path) / STEP);
  return range(steps + 1)
    .flatMap((step) => [wanted + step / steps, wanted - step / steps])
    .find((share) => {
      if (share < 0 || share > 1) return false;
      const box = boxAt(shape, path, share);
      const isInside =
        box.x >= 0 && box.y >= 0 && rightOf(box) <= grid.width && bottomOf(box) <= grid.height;
      return isInside && !taken.some((other) => intersects(box, other));
    });
}
