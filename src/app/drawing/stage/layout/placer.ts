/**
 * Places the records and the labels of messages along their paths, on the stage and in the cluster view. Records come
 * first. Labels then avoid the text, the other paths, the records' ways and each other. A label that has no room is
 * left out, never put on top of something.
 */
import { greatest } from 'd3';
import { grow, type Box } from '../../../ui/layout/geometry';
import { squeezed, wallsOf, type Size } from './aisles';
import { boxAround, corridorOf, HEAD_LENGTH, lengthOf, pointAlong, type Path } from './paths';
import { isFree, runOf, spotNear, type Room, type Spot } from './spots';

/** The records that a message carries. */
export interface Load {
  /** Their whole way, which can go on beyond the arrow. */
  readonly path: Path;
  readonly size: Size;
  /** Where on that way they are in a still. */
  readonly share: number;
}

/** Messages that share one label. Earlier groups get their room first. */
export interface MessageGroup {
  readonly paths: readonly Path[];
  /** One for each path. */
  readonly loads: readonly (Load | null)[];
  /** The label's size in ever shorter wordings; none if it has no label. */
  readonly sizes: readonly Size[];
  /** Where the label should rather not be. */
  readonly shunned: readonly Box[];
  /** Whether the label moves with its message. */
  readonly slides: boolean;
  /** Its longest wording is worth a spot farther away. */
  readonly needsAllWords?: boolean;
  /** A faint path can pass under the labels and records of others. */
  readonly isFaint?: boolean;
  /** The path that the label belongs to, which is the longest by default. */
  readonly labelled?: Path | undefined;
  /** The label's only place. It is left out while that is not free. */
  readonly fixedAt?: Box | null | undefined;
}

export interface Placement {
  /** In a still, where each load is; null if it has no room. In motion, `squeezed` gives its box. */
  readonly loadBoxes: readonly (Box | null)[];
  readonly label: {
    /** The index of the size that fits, and the path that it is on. */
    readonly wording: number;
    readonly path: Path;
    readonly box: Box;
    /** The places that it slides through. */
    readonly run: readonly Box[];
  } | null;
  /** Where the group's arrows are interrupted. */
  readonly gaps: readonly Box[];
}

/** More records than this would bury a still. */
const LOADS_MAX = 6;
const SMALLEST_LOAD = 22;
/** What a shorter wording costs, as a distance from the label's best spot. */
const WORDING_COST = 55;
const ARROW_CLEARANCE = 3;

export function placeMessages(
  groups: readonly MessageGroup[],
  area: Size & { readonly obstacles: readonly Box[]; readonly isAtRest: boolean },
): readonly Placement[] {
  const { width, height, isAtRest } = area;
  const solid = groups.map(({ paths, isFaint }) => (isFaint === true ? [] : paths));
  const fixed = [
    ...area.obstacles,
    ...solid.flat().map((path) => grow(boxAround(path.slice(-1)), HEAD_LENGTH)),
    ...(isAtRest ? [] : groups.flatMap(({ loads }) => loads.flatMap(sweptBy))),
  ];
  const taken = groups.map((): Box[] => []);
  const corridors = solid.map((paths) =>
    paths.flatMap((path) => corridorOf(path, ARROW_CLEARANCE)),
  );
  const roomOf = (index: number, own: readonly Box[] = []): Room => {
    const ofOthers = (boxes: readonly (readonly Box[])[]): Box[] =>
      boxes.flatMap((each, at) => (at === index ? [] : each));
    const arrows = ofOthers(corridors);
    return { width, height, arrows, obstacles: [...own, ...ofOthers(taken), ...fixed, ...arrows] };
  };

  const loadBoxes = groups.map(({ loads }, index) =>
    loads.map((load) => {
      if (load === null || !isAtRest || index >= LOADS_MAX) return null;
      const box = restingBox(load, roomOf(index, taken[index]));
      if (box !== null) taken[index]?.push(grow(box, 4));
      return box;
    }),
  );
  const labels = groups.map((group, index) => {
    if (group.sizes.length === 0) return null;
    const label = labelSpot(group, roomOf(index, [...(taken[index] ?? []), ...startsOf(group)]));
    if (label !== null) taken[index]?.push(grow(label.box, 2));
    return label;
  });
  return groups.map((group, index) => {
    const label = labels[index] ?? null;
    const run =
      label !== null && group.slides
        ? runOf(label.path, label, roomOf(index, startsOf(group)))
        : [];
    const gaps = group.slides ? [] : [...(taken[index] ?? [])];
    taken[index]?.push(...run);
    return { loadBoxes: loadBoxes[index] ?? [], label: label && { ...label, run }, gaps };
  });
}

function sweptBy(load: Load | null): readonly Box[] {
  return load === null ? [] : corridorOf(load.path, load.size.width / 2);
}

function startsOf({ paths }: MessageGroup): readonly Box[] {
  return paths.map((path) => grow(boxAround(path.slice(0, 1)), 6));
}

/** Where the motion has left it, if it can be read there, and otherwise nearby. */
function restingBox({ path, size, share }: Load, room: Room): Box | null {
  const box = squeezed(pointAlong(path, share), size, [...room.obstacles, ...wallsOf(room)]);
  if (box.height >= SMALLEST_LOAD) return box;
  const smallest = { width: (size.width * SMALLEST_LOAD) / size.height, height: SMALLEST_LOAD };
  const near = (each: Size) => spotNear(path, { size: each, share, costMax: 48 }, room)?.box;
  return near(size) ?? near(smallest) ?? null;
}

function labelSpot(
  { paths, loads, sizes, shunned, needsAllWords = false, labelled, fixedAt }: MessageGroup,
  room: Room,
): (Spot & { wording: number; path: Path }) | null {
  const path = labelled ?? greatest(paths, lengthOf) ?? [];
  if (fixedAt) {
    const wording = sizes.findIndex(({ width }) => width <= fixedAt.width);
    const box = { ...fixedAt, ...sizes[wording] };
    // An arrow that only passes goes under it.
    const others = room.obstacles.filter((each) => !room.arrows.includes(each));
    return wording >= 0 && isFree(box, others) ? { box, share: 0.5, cost: 0, wording, path } : null;
  }
  // A still leaves its records' way free if it can, so that the label need not move when they do.
  const avoided = [...shunned, ...loads.flatMap(sweptBy)];
  const step = WORDING_COST * (needsAllWords ? 4 : 1);
  let best: ReturnType<typeof labelSpot> = null;
  for (const [wording, size] of sizes.entries()) {
    const costMax: number = (best?.cost ?? Infinity) - wording * step;
    const spot = spotNear(path, { size, share: 0.5, costMax, shunned: avoided }, room);
    if (spot !== null) best = { ...spot, cost: spot.cost + wording * step, wording, path };
  }
  return best;
}
