/** A partition has one crown, on the leader that the controller has registered. In an election it travels along the left of the lanes. */
import { grow, middleOf, type Box, type Point } from '../../../ui/layout/geometry';
import { brokerRecedes } from './emphasis';
import { laneOf, type Lane, type StageLayout } from './layout';
import { pointAlong } from './paths';
import { actingLeader } from './replicas';
import { bracket } from './routes';
import type { Slide } from './watermarks';

export interface Crown extends Point {
  /** It is hollow while its broker is down, or has not heard of its election. */
  readonly name: 'crown' | 'hollow-crown';
  readonly size: number;
  readonly receded: boolean;
}

/** Half the width of a crown at its normal size. */
export const CROWN_RADIUS = 8;

/** Above the broker's badge, or else in a badge of its own on the lane's edge before its name. */
export function crownPlace(
  lane: Lane,
  { head, stacked, cellSize }: StageLayout,
): Point & { hasBadge?: true } {
  const y = stacked && lane.details !== null ? lane.cellY + cellSize / 2 : middleOf(lane.box);
  return head === 'badge'
    ? { x: lane.box.x + 36, y: y - 29 }
    : { x: lane.box.x + 1, y: y - 11, hasBadge: true };
}

export function crownOf({ from, to, change, layout, emphasis }: Slide): Crown | null {
  const [was, is] = [from, to].map(({ partition }) => laneOf(layout, partition.leader));
  const lane = is ?? (change < 1 ? was : undefined);
  if (lane === undefined) return null;
  const resting: Crown = {
    ...crownPlace(lane, layout),
    name: actingLeader(to) === undefined ? 'hollow-crown' : 'crown',
    size: 1,
    receded: brokerRecedes(emphasis, lane.brokerId),
  };
  if (was === is || change === 1) return resting;
  if (was === undefined || is === undefined) return { ...resting, size: is ? change : 1 - change };
  const [aside, growth] = layout.stacked ? [2, 0.3] : [26, 1];
  const x = layout.cluster.x - aside;
  const point = pointAlong(bracket(crownPlace(was, layout), x, resting), change);
  const size = 1 + (growth * (resting.x - point.x)) / (resting.x - x);
  return {
    x: point.x,
    y: point.y,
    name: actingLeader(from) ? 'crown' : resting.name,
    size,
    receded: false,
  };
}

export function crownBox({ x, y, size }: Crown): Box {
  return grow({ x, y, width: 0, height: 0 }, CROWN_RADIUS * size);
}
