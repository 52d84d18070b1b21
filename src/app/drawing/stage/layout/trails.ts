/** With reduced motion nothing is seen to travel, so a still shows where the things that moved on the way to it came from. */
import type { Moment } from '../../../run/moment';
import type { Point } from '../../../ui/layout/geometry';
import { keyframeAt } from './keyframe';
import type { StageLayout } from './layout';
import type { Path } from './paths';
import { sceneOf } from './scene';

/** A fetch's own line is its trail while it lasts. */
export function trailsTo(moment: Moment, layout: StageLayout): readonly Path[] {
  const phases = moment.frame.transition.phases.flatMap(({ kind }, phase) =>
    kind === 'countdown' ? [] : phase,
  );
  const pictures = [-1, ...phases].map(
    (phase) => sceneOf(keyframeAt(moment, phase, false), layout).picture,
  );
  const ways = new Map<string, Path>();
  const pass = (key: string, { x, y }: Point, origin?: Partial<Point>): void =>
    void ways.set(key, [ways.get(key)?.[0] ?? { x: origin?.x ?? x, y: origin?.y ?? y }, { x, y }]);
  for (const { requests, fetches, watermarks, crown } of pictures) {
    for (const request of requests)
      if (request.state !== 'failed')
        pass(`${request.key} ${request.tone}`, request, request.enters);
    for (const { key, line, state } of fetches)
      if (state === 'delivered') ways.set(key, line.toReversed());
    for (const { key, x, bottom } of watermarks) pass(key, { x, y: bottom });
    if (crown !== null) pass('crown', { x: crown.x - 26, y: crown.y });
  }
  return [...ways.values()].filter((way) =>
    way.some(({ x, y }) => Math.hypot(x - (way[0]?.x ?? x), y - (way[0]?.y ?? y)) > 30),
  );
}
