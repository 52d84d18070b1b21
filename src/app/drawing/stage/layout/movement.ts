/** Measures what happens in each phase of a transition, so that a video can time it and point its camera. */
import type { Moment } from '../../../run/moment';
import { gridOf } from '../../cluster/layout/grid';
import { clusterRequests } from '../../cluster/layout/requests';
import { clusterScene, gridContents } from '../../cluster/layout/scene';
import { emphasisOf } from './emphasis';
import { remembering } from './keyframe';
import { stageLayout, type StageSize } from './layout';
import { contentsOf, sceneOf } from './scene';
import { max } from 'd3';
import { bottomOf, grow, rightOf, type Box } from '../../../ui/layout/geometry';
import { lengthOf, type Path } from './paths';
import type { Picture } from './picture';
import { keyOf } from './tween';

/** A mark that fades, or a record that turns solid, is as noticeable as a movement of this length. */
const FADE = 16;
const LENGTHS = new Set(['x', 'y', 'width', 'height', 'top', 'bottom', 'highWatermarkX']);
/** These only make way for a movement, or say how it goes. */
const INCIDENTAL = new Set([
  'enters',
  'leaves',
  'bend',
  'labels',
  'halos',
  'cards',
  'head',
  'details',
  'line',
]);

/** A comparison or a truncation, in shares of the stage's width and height. */
export interface Detail extends Box {
  /** It stays the same for as long as the same thing is shown. */
  readonly key: string;
}

export interface Movement {
  /** How far the furthest mark travels, in the stage's units. */
  readonly distance: number;
  /** At the phase's end. */
  readonly detail: Detail | null;
}

export function movementsOn(
  size: Required<Pick<StageSize, 'width' | 'height' | 'scale' | 'phone' | 'internals'>>,
): (moment: Pick<Moment, 'before' | 'frame'>, phase: number) => Movement {
  const sceneAt = remembering((keyframe) => {
    const { frame } = keyframe;
    if (frame.cluster !== undefined) {
      const grid = gridOf({ ...size, ...gridContents(frame) });
      const emphasis = emphasisOf(keyframe, size.internals);
      const scene = clusterScene(frame, grid, emphasis);
      const crowns = scene.columns.map(({ crown }) => ({ crown }));
      return {
        marks: { crowns, ...clusterRequests(keyframe, { scene, grid, emphasis }) },
        detail: null,
      };
    }
    const layout = stageLayout({ ...size, ...contentsOf(frame, size.internals) });
    const { picture } = sceneOf(keyframe, layout);
    const box = detailIn(picture);
    const { width, height } = layout;
    return {
      marks: picture,
      detail: box && {
        key: box.key,
        x: box.x / width,
        y: box.y / height,
        width: box.width / width,
        height: box.height / height,
      },
    };
  });
  return (moment, phase) => {
    const { marks, detail } = sceneAt(moment, phase, false);
    return { distance: distanceBetween(sceneAt(moment, phase - 1, false).marks, marks), detail };
  };
}

function distanceBetween(from: unknown, to: unknown): number {
  if (from === to || !isFields(from) || !isFields(to)) return 0;
  if (Array.isArray(from) && Array.isArray(to)) {
    const byKey = (marks: unknown[]) =>
      new Map(marks.filter(isFields).map((mark, place) => [keyOf(mark, place), mark]));
    const [before, after] = [byKey(from), byKey(to)];
    return (
      max(new Map([...before, ...after]), ([key, mark]) =>
        Math.max(
          before.has(key) === after.has(key) ? 0 : FADE,
          distanceBetween(
            before.get(key) ?? { ...mark, ...(mark['enters'] as object) },
            after.get(key) ?? { ...mark, ...(mark['leaves'] as object) },
          ),
        ),
      ) ?? 0
    );
  }
  return (
    max(Object.keys(to), (name) => {
      if (INCIDENTAL.has(name)) return 0;
      if (typeof to[name] !== 'number') return distanceBetween(from[name], to[name]);
      const unit =
        name === 'reach'
          ? lengthOf(to['line'] as Path)
          : name === 'solid'
            ? FADE
            : Number(LENGTHS.has(name));
      return Math.abs(to[name] - Number(from[name] ?? to[name])) * unit;
    }) ?? 0
  );
}

function isFields(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** Truncated records with their broker and the leader's log, or else a comparison with its request, in the stage's units. */
function detailIn({ lanes, crown, comparisons }: Picture): Detail | null {
  const truncated = lanes.flatMap(({ cells, box }) =>
    cells.flatMap((cell) => (cell.truncated ? [cell.box, { ...box, width: 0 }] : [])),
  );
  const around = ({ x, y }: Pick<Box, 'x' | 'y'>): Box => grow({ x, y, width: 0, height: 0 }, 24);
  const boxes =
    truncated.length > 0
      ? [...truncated, ...(crown === null ? [] : [around(crown)])]
      : comparisons.flatMap(({ box, owner }) => [box, around(owner)]);
  if (boxes.length === 0) return null;
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  const key = truncated.length > 0 ? 'truncation' : comparisons.map((each) => each.key).join();
  return {
    key,
    x,
    y,
    width: Math.max(...boxes.map(rightOf)) - x,
    height: Math.max(...boxes.map(bottomOf)) - y,
  };
}
