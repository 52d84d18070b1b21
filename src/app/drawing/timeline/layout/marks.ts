import type { FrameIndex } from '#core/ids';
import type { InvariantInfo, Overview } from '#worker/protocol/index';
import { violationsIn } from '#engine/violations-in';
import { byImportance } from '#engine/importance';
import type { FrameScale } from './scale';

/** Least distance of two marks. */
export const MARK_SPACING = 16;
/** The size of a violation's button. */
const VIOLATION_SPACING = 24;

/** An event's mark at its place. */
export type PlacedMark = Overview['marks'][number] & {
  readonly x: number;
  /** Its name, which begins or ends at `x`. */
  readonly words?: { readonly text: string; readonly x: number; readonly isBefore: boolean };
};

/** A frame at which invariants first break. In a dense run it includes the violations next to it. */
export interface ViolationMark {
  readonly frame: FrameIndex;
  readonly x: number;
  readonly invariants: readonly Broken[];
}

/** An invariant that breaks in this run. */
interface Broken {
  readonly id: string;
  readonly finding: string;
  readonly expected: boolean;
  readonly partition?: string;
}

/** The invariants that break before frame `until`, in the open partition or else in any. */
export function violationMarks(
  invariants: readonly InvariantInfo[],
  scale: FrameScale,
  until: number,
  partition: string | null = null,
): readonly ViolationMark[] {
  const found: ViolationMark[] = [];
  const inOrder = invariants
    .flatMap((each) =>
      violationsIn(each.broken, partition).map((broken) => ({ id: each.id, ...broken })),
    )
    .filter(({ frame }) => frame < until && scale.shows(frame))
    .sort((one, other) => one.frame - other.frame);
  for (const { frame, ...broken } of inOrder) {
    const x = scale.center(frame);
    const last = found.at(-1);
    if (last !== undefined && x - last.x < VIOLATION_SPACING)
      found[found.length - 1] = { ...last, invariants: [...last.invariants, broken] };
    else found.push({ frame, x, invariants: [broken] });
  }
  return found;
}

/** The marks in order, at least {@link MARK_SPACING} apart. Of two that are too close, the more important one stays. */
export function placeMarks(marks: Overview['marks'], scale: FrameScale): readonly PlacedMark[] {
  const taken = new Spaced(MARK_SPACING);
  const placed = marks
    .filter(({ frame }) => scale.shows(frame))
    .map((mark) => ({ ...mark, x: scale.center(mark.frame) }));
  return placed
    .toSorted(byImportance)
    .filter(({ x }) => taken.tryAdd(x))
    .sort((one, other) => one.frame - other.frame);
}

/** Places that keep a distance. */
class Spaced {
  private readonly cells = new Map<number, number>();
  private readonly distance: number;

  constructor(distance: number) {
    this.distance = distance;
  }

  /** Takes the place x and is true, unless another one is nearer than the distance (0.01 px is forgiven). */
  tryAdd(x: number): boolean {
    const cell = Math.floor(x / this.distance);
    for (const near of [cell - 1, cell, cell + 1]) {
      const other = this.cells.get(near);
      if (other !== undefined && Math.abs(other - x) < this.distance - 0.01) return false;
    }
    this.cells.set(cell, x);
    return true;
  }
}
