/**
 * The outline around the in-sync replicas. Lanes never change places, so a broker between two members is left out by
 * a notch, and a spine on the left keeps the outline in one piece.
 *
 *   ╭──────────╮
 *   │ broker 1 │
 *   │╭─────────╯
 *   ││ broker 2
 *   │╰─────────╮
 *   │ broker 3 │
 *   ╰──────────╯
 */
import { pathRound } from 'd3';
import type { BrokerId } from '../../../../core/ids';
import { bottomOf, middleOf, rightOf, type Point } from '../../../ui/layout/geometry';
import { between } from './between';
import type { StageLayout } from './layout';

/** What the outline needs of a view. */
interface Members {
  readonly open: boolean;
  readonly partition: { readonly isr: readonly BrokerId[] };
}

/** The space between a member's lane and the outline. */
export function enclosurePadding({ spacious }: StageLayout): number {
  return spacious ? 11 : 5;
}

interface Extent {
  readonly top: number;
  readonly bottom: number;
  /** For each lane between top and bottom: 1 for a member, 0 for a notch. */
  readonly reach: readonly (number | undefined)[];
}

function extentOf({ partition, open }: Members, layout: StageLayout): Extent | null {
  const members = layout.lanes.filter(({ brokerId }) => open && partition.isr.includes(brokerId));
  const [first] = members;
  const last = members.at(-1);
  if (first === undefined || last === undefined) return null;
  const padding = enclosurePadding(layout);
  return {
    top: first.box.y - padding,
    bottom: bottomOf(last.box) + padding,
    reach: layout.lanes.map((lane) =>
      lane.index < first.index || lane.index > last.index
        ? undefined
        : Number(members.includes(lane)),
    ),
  };
}

function collapsed({ top, bottom, reach }: Extent): Extent {
  return { top: (top + bottom) / 2, bottom: (top + bottom) / 2, reach };
}

/** The outline's corners, clockwise from the top left; none while the ISR is empty. */
export function enclosureCorners(slide: {
  from: Members;
  to: Members;
  change: number;
  layout: StageLayout;
}): readonly Point[] {
  const { layout, change } = slide;
  const before = extentOf(slide.from, layout);
  const after = extentOf(slide.to, layout);
  const either = before ?? after;
  if (either === null) return [];
  const from = before ?? collapsed(either);
  const to = after ?? collapsed(either);
  const top = between({ from: from.top, to: to.top }, change);
  const bottom = between({ from: from.bottom, to: to.bottom }, change);
  if (bottom - top < 1) return [];

  const padding = enclosurePadding(layout);
  const left = layout.cluster.x - 11;
  const reach = { from: left + 6, to: rightOf(layout.cluster) + padding };
  const edges = layout.lanes.map(({ index }) => {
    const [was, is] = [from.reach[index], to.reach[index]];
    return between(reach, between({ from: was ?? is ?? 1, to: is ?? was ?? 1 }, change));
  });
  const corners: Point[] = [{ x: left, y: top }];
  let y = top;
  layout.lanes.forEach(({ box, index }) => {
    const x = edges[index] ?? left;
    const nextX = edges[index + 1];
    if (x === nextX) return;
    // The gap between two lanes belongs to the narrower of them.
    const reach = box.height / 2 + (x > (nextX ?? 0) ? padding : layout.gap - padding);
    const end = nextX === undefined ? bottom : Math.min(bottom, middleOf(box) + reach);
    if (end - y < 0.5) return;
    corners.push({ x, y }, { x, y: end });
    y = end;
  });
  return [...corners, { x: left, y: bottom }];
}

/** A closed path through corners, rounded as far as their distances allow. */
export function roundedPath(corners: readonly Point[], radius: number): string {
  const path = pathRound(1);
  corners.forEach((corner, index) => {
    const previous = corners.at(index - 1) ?? corner;
    const next = corners[(index + 1) % corners.length] ?? corner;
    const room = Math.min(
      ...[previous, next].map(({ x, y }) => Math.hypot(x - corner.x, y - corner.y) / 2),
    );
    if (index === 0) path.moveTo((previous.x + corner.x) / 2, (previous.y + corner.y) / 2);
    path.arcTo(corner.x, corner.y, next.x, next.y, Math.min(radius, room));
  });
  path.closePath();
  return path.toString();
}
