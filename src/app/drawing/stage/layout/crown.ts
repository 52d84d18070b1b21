/** A partition has one crown, on the leader that the controller has registered. In an election it travels along the left of the lanes. */
import type { Point } from '../../../ui/layout/geometry';
import { laneOf, type Lane, type StageLayout } from './layout';
import { actingLeader, type View } from './replicas';
import type { Tweened } from './tween';

export interface Crown extends Point, Tweened {
  /** It is hollow while its broker is down, or has not heard of its election. */
  readonly name: 'crown' | 'hollow-crown';
  readonly size: number;
}

/** Above the broker's badge, or else in a badge of its own on the lane's edge before its name. */
export function crownPlace(
  lane: Lane,
  { head, cellSize }: StageLayout,
): Point & { size: number; hasBadge?: true } {
  const y = lane.cellY + cellSize / 2;
  return head === 'badge'
    ? { x: lane.box.x + 36, y: y - 24, size: 1.3 }
    : { x: lane.box.x + 1, y: y - 6, size: 1, hasBadge: true };
}

export function crownOf(view: View, layout: StageLayout): Crown | null {
  const lane = laneOf(layout, view.partition.leader);
  if (lane === undefined) return null;
  const name = actingLeader(view) === undefined ? 'hollow-crown' : 'crown';
  return { ...crownPlace(lane, layout), name, bend: { x: layout.stacked ? 0 : -0.35, y: 0 } };
}
