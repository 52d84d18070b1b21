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
import type { BrokerId } from '#core/ids';
import { between, bottomOf, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import type { StageLayout } from './regions';

/** The geometry from which the ISR's outline is computed. */
interface Bounds {
  /** The brokers' rows, from top to bottom. */
  readonly lanes: readonly { readonly brokerId: BrokerId; readonly box: Box }[];
  readonly left: number;
  readonly right: number;
  /** The width of the strip that remains on the left where the outline skips a broker outside the ISR. */
  readonly spine: number;
  /** The space between the outline and an in-sync broker's row, above and below. */
  readonly padding: number;
}

interface Extent {
  readonly top: number;
  readonly bottom: number;
  /** For each row: 1 if its broker is in the ISR, 0 if the outline skips it, and undefined above or below the outline. */
  readonly reach: readonly (number | undefined)[];
}

function extentOf(isr: readonly BrokerId[], { lanes, padding }: Bounds): Extent | null {
  const members = lanes.filter(({ brokerId }) => isr.includes(brokerId));
  const [first] = members;
  const last = members.at(-1);
  if (first === undefined || last === undefined) return null;
  return {
    top: first.box.y - padding,
    bottom: bottomOf(last.box) + padding,
    reach: lanes.map((lane) =>
      lane.box.y < first.box.y || lane.box.y > last.box.y
        ? undefined
        : Number(members.includes(lane)),
    ),
  };
}

function collapsed({ top, bottom, reach }: Extent): Extent {
  return { top: (top + bottom) / 2, bottom: (top + bottom) / 2, reach };
}

/** The SVG path of the outline around the in-sync brokers' rows; empty while the ISR is empty. */
export function enclosurePath(layout: StageLayout, lanes: Bounds['lanes'], slide: Slide): string {
  const { cluster, isrPadding: padding } = layout;
  const bounds = {
    lanes,
    left: cluster.x - padding,
    right: rightOf(cluster) + padding,
    spine: Math.max(0, padding - 5),
    padding,
  };
  const corners = cornersAround(bounds, slide);
  return corners.length === 0 ? '' : roundedPath(corners, 12 + padding);
}

/** A change from one ISR to another. `change` is the progress of the outline's animation, from 0 to 1. */
interface Slide {
  readonly from: readonly BrokerId[];
  readonly to: readonly BrokerId[];
  readonly change: number;
}

/** The share of the animation in which one outline closes, or the next opens. It is under half, so that a pause separates them. */
const CLOSING_SHARE = 0.47;

/** The outline's corners, clockwise from the top left; none while the ISR is empty. */
export function cornersAround(bounds: Bounds, slide: Slide): readonly Point[] {
  const { lanes, left, right, spine, padding } = bounds;
  const { change } = slide;
  const before = extentOf(slide.from, bounds);
  const after = extentOf(slide.to, bounds);
  // If the ISRs share no member, a sliding outline would enclose the brokers in between. So one closes, and then the other opens.
  if (before !== null && after !== null && !slide.from.some((id) => slide.to.includes(id)))
    return cornersAround(
      bounds,
      change < 0.5
        ? { ...slide, to: [], change: Math.min(1, change / CLOSING_SHARE) }
        : { ...slide, from: [], change: Math.max(0, 1 - (1 - change) / CLOSING_SHARE) },
    );
  const either = before ?? after;
  if (either === null) return [];
  const from = before ?? collapsed(either);
  const to = after ?? collapsed(either);
  const top = between({ from: from.top, to: to.top }, change);
  const bottom = between({ from: from.bottom, to: to.bottom }, change);
  if (bottom - top < 1) return [];

  const reach = { from: left + spine, to: right };
  const edges = lanes.map((_, index) => {
    const [was, is] = [from.reach[index], to.reach[index]];
    return between(reach, between({ from: was ?? is ?? 1, to: is ?? was ?? 1 }, change));
  });
  const corners: Point[] = [{ x: left, y: top }];
  let y = top;
  lanes.forEach(({ box }, index) => {
    const x = edges[index] ?? left;
    const nextX = edges[index + 1];
    if (x === nextX) return;
    // Where the outline's width changes, the gap between the two rows takes the narrower width.
    const edge =
      x > (nextX ?? 0) ? bottomOf(box) + padding : (lanes[index + 1]?.box.y ?? bottom) - padding;
    const end = nextX === undefined ? bottom : Math.min(bottom, edge);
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
