import { bottomOf, clamp, grow, rightOf, type Box, type Size } from '../../../ui/layout/geometry';
import { intersects } from '../../stage/layout/labels';

const CLEARANCE = 3;

interface Limits {
  readonly reach: number;
  readonly avoids?: readonly Box[];
}

/** The room that the grid leaves. The cluster view has no wires, so each message takes the nearest free place. */
export class FreeSpace {
  private readonly taken: Box[] = [];
  readonly area: Box;

  constructor({ width, height }: Size) {
    this.area = { x: 1, y: 1, width: width - 2, height: height - 2 };
  }

  take(...boxes: readonly Box[]): void {
    this.taken.push(...boxes);
  }

  /** The free place nearest to `wanted`, at most `reach` away; null if there is none. */
  private nearest(wanted: Box, limits: Limits): Box | null {
    const { area: within } = this;
    const { avoids = [] } = limits;
    const { width, height } = wanted;
    const xs = { min: within.x, max: rightOf(within) - width };
    const ys = { min: within.y, max: bottomOf(within) - height };
    if (xs.max < xs.min || ys.max < ys.min) return null;
    let distance = limits.reach;
    const reached = grow(wanted, distance + CLEARANCE);
    const boxes = [...this.taken, ...avoids].filter(
      (box) => intersects(box, within) && intersects(box, reached),
    );
    let best: Box | null = null;
    // The nearest place is level with the wanted one or touches an obstacle, on each axis.
    const tops = new Set([clamp(wanted.y, ys)]);
    for (const box of boxes)
      tops.add(clamp(bottomOf(box) + 1, ys)).add(clamp(box.y - height - 1, ys));
    for (const y of tops) {
      if (Math.abs(y - wanted.y) >= distance) continue;
      const level = boxes.filter((box) => box.y < y + height && box.y + box.height > y);
      const lefts = [wanted.x];
      for (const box of level) lefts.push(box.x + box.width + CLEARANCE, box.x - width - CLEARANCE);
      for (const left of lefts) {
        const x = clamp(left, xs);
        if (Math.abs(x - wanted.x) >= distance) continue;
        const own = Math.hypot(x - wanted.x, y - wanted.y);
        if (own >= distance || level.some((box) => box.x < x + width && rightOf(box) > x)) continue;
        [best, distance] = [{ x, y, width, height }, own];
      }
    }
    return best;
  }

  /** Takes a place for the first of some ever smaller forms that finds one. */
  place<Form extends { readonly box: Box }>(forms: readonly Form[], limits: Limits): Form | null {
    for (const form of forms) {
      const box = this.nearest(form.box, limits);
      if (box === null) continue;
      this.take(box);
      return { ...form, box };
    }
    return null;
  }
}
