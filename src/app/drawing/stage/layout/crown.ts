/** A partition has one crown, on the leader that the controller has registered. In an election it travels along the left of the rows. */
import type { FrameView } from '#core/view';
import type { Point } from '../../../ui/layout/geometry';
import { badgeIn, crownOn } from './head';
import { headBox } from './lanes';
import { laneOf, type StageLayout } from './regions';
import { actingLeader } from './replicas';
import type { Tweened } from './tween';

export interface Crown extends Point, Tweened {
  /** The crown is hollow while the registered leader is down, or has not yet learned of its election. */
  readonly name: 'crown' | 'hollow-crown';
  readonly size: number;
}

export function crownOf(view: FrameView, layout: StageLayout): Crown | null {
  const lane = laneOf(layout, view.partition.leader);
  if (lane === undefined) return null;
  return {
    ...crownOn(badgeIn(headBox(lane, layout), layout.head)),
    name: actingLeader(view) === undefined ? 'hollow-crown' : 'crown',
    bend: { x: layout.stacked ? -0.1 : -0.35, y: 0 },
  };
}
