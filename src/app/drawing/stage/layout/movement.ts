/** Measures what happens in each phase of a transition, so that a video can time it and point its camera. */
import type { Moment } from '../../../run/moment';
import { gridOf } from '../../cluster/layout/grid';
import { clusterRequests } from '../../cluster/layout/requests';
import { clusterScene, gridContents } from '../../cluster/layout/scene';
import { emphasisOf } from './emphasis';
import { remembering } from './keyframe';
import { intersects, textBox } from './labels';
import type { LaneMark } from './lanes';
import { stageLayout, type StageSize } from './layout';
import { contentsOf, sceneOf } from './scene';
import { max } from 'd3';
import { grow, type Box, type Point } from '../../../ui/layout/geometry';
import { lengthOf, type Path } from './paths';
import type { Picture } from './picture';
import { keyOf } from './tween';

/** A mark that fades, or a record that turns solid, counts as a movement of this distance, in the stage's units. */
const FADE = 16;
const LENGTHS = new Set(['x', 'y', 'width', 'height', 'top', 'bottom', 'highWatermarkX']);
/** The fields that are ignored when a movement is measured, because they only follow other marks or describe an animation. */
const INCIDENTAL = new Set([
  'enters',
  'leaves',
  'bend',
  'labels',
  'halos',
  'cards',
  'head',
  'details',
  'request',
  'line',
  'wires',
  'epoch',
]);

export interface Movement {
  /** How far the furthest mark travels, in the stage's units. */
  readonly distance: number;
  /** The boxes of the comparisons and of the truncation at the phase's end, in shares of the stage's width and height. */
  readonly comparison: readonly Box[];
  readonly truncation: readonly Box[];
}

export function movementsOn(
  size: Required<Pick<StageSize, 'width' | 'height' | 'scale' | 'phone' | 'internals'>>,
  attention?: Parameters<typeof sceneOf>[2],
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
        comparison: [],
        truncation: [],
      };
    }
    const layout = stageLayout({ ...size, ...contentsOf(frame, size.internals) });
    const { picture } = sceneOf(keyframe, layout, attention);
    const inShares = ({ x, y, width, height }: Box): Box => ({
      x: x / layout.width,
      y: y / layout.height,
      width: width / layout.width,
      height: height / layout.height,
    });
    return {
      marks: picture,
      comparison: comparisonIn(picture).map(inShares),
      truncation: truncationIn(picture).map(inShares),
    };
  });
  return (moment, phase) => {
    const { marks, ...details } = sceneAt(moment, phase, false);
    return {
      distance: distanceBetween(sceneAt(moment, phase - 1, false).marks, marks),
      ...details,
    };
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

/**
 * The boxes that a video's camera must show for a truncation: the records, their offsets, and the names and notes in their rows and
 * the leader's.
 */
function truncationIn({ lanes, crown, labels, ruler }: Picture): readonly Box[] {
  const truncatedIn = (lane: LaneMark) => lane.cells.filter(({ truncated }) => truncated);
  const [first] = lanes.flatMap(truncatedIn);
  if (first === undefined) return [];
  const rows = lanes.filter(
    (lane) =>
      truncatedIn(lane).length > 0 || (crown !== null && intersects(around(crown), lane.box)),
  );
  const notes = labels.filter(({ box }) => rows.some((row) => intersects(box, row.box)));
  return [
    ...ruler.slice(-1).map((offset) => ({ ...textBox(offset), x: first.box.x, width: 0 })),
    ...rows.map(({ box }) => ({ ...box, width: 0 })),
    ...[...rows.flatMap(truncatedIn), ...notes].map(({ box }) => box),
  ];
}

/** The boxes that a video's camera must show for comparisons: each with its request, and for a fetch both brokers' names. */
function comparisonIn({ comparisons, fetches, lanes }: Picture): readonly Box[] {
  return comparisons.flatMap(({ box, request: { key, box: request } }) => {
    const line = fetches.find((fetch) => fetch.key === key)?.line ?? [];
    const ends = [...line.slice(0, 1), ...line.slice(-1)].map(around);
    const rows = lanes.filter((lane) => ends.some((end) => intersects(end, lane.box)));
    return [box, request, ...ends, ...rows.map((lane) => ({ ...lane.box, width: 0 }))];
  });
}

function around({ x, y }: Point): Box {
  return grow({ x, y, width: 0, height: 0 }, 24);
}
