/** With reduced motion nothing is animated, so dotted trails show where the marks that moved in the last transition came from. */
import type { Moment } from '../../../run/moment';
import { clamp, type Point } from '../../../ui/layout/geometry';
import { keyframeAt } from './keyframe';
import type { StageLayout } from './regions';
import { lengthOf, partOf, type Path } from './paths';
import { sceneOf } from './scene';

/** The trails of requests, high watermarks and the crown. A fetch needs none, because its line already leads to its requester. */
export function trailsTo(moment: Moment, layout: StageLayout): readonly Path[] {
  const phases = moment.frame.transition.phases.flatMap(({ kind }, phase) =>
    kind === 'countdown' ? [] : phase,
  );
  const pictures = [-1, ...phases].map(
    (phase) => sceneOf(keyframeAt(moment, phase, false), layout).picture,
  );
  const ways = new Map<string, Path>();
  const pass = (key: string, { x, y }: Point): void =>
    void ways.set(key, [ways.get(key)?.[0] ?? { x, y }, { x, y }]);
  for (const { requests, watermarks, crown } of pictures) {
    for (const { key, tone, state, line, reach = 0, enters } of requests)
      if (state !== 'failed' && line)
        ways.set(`${key} ${tone}`, onWire(line, enters?.reach ?? 0, reach));
    for (const { key, x, bottom } of watermarks) pass(key, { x, y: bottom });
    if (crown !== null) pass('crown', { x: crown.x - 26, y: crown.y });
  }
  return [...ways.values()].filter((way) => lengthOf(way) > 30);
}

/** The part of a request's path that lies on its wire. The path's ends are inside a row or a card, where a trail would cross text. */
function onWire(way: Path, from: number, to: number): Path {
  const [start, end] = [way.slice(0, 2), way.slice(0, -1)].map(
    (part) => lengthOf(part) / lengthOf(way),
  );
  const limits = { min: start ?? 0, max: end ?? 1 };
  return partOf(way, clamp(from, limits), clamp(to, limits));
}
