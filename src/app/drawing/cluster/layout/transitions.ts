/** What slides from one frame to the next: an ISR closes or opens, a crown travels along its lane, and the load follows it. */
import { between, boxAt, grow, type Box } from '../../../ui/layout/geometry';
import { cornersAround, roundedPath } from '../../stage/layout/enclosure';
import { centerOf } from '../../stage/layout/labels';
import { pathOf, pointAlong, type Path } from '../../stage/layout/paths';
import { replicaBox, type Grid } from './grid';
import { type ClusterScene, type Column } from './scene';

export interface Slide {
  readonly scene: ClusterScene;
  /** Null if nothing slides. */
  readonly former: ClusterScene | null;
  readonly grid: Grid;
}

export interface Sliding {
  /** SVG paths, by column. */
  readonly enclosures: readonly string[];
  readonly crowns: readonly (Box | null)[];
  /** How full each row's load bar is, from 0 to 1. */
  readonly loads: readonly number[];
}

/** The words change when the crowns are half-way, so that they never run ahead of the picture. A broker's fault is their cause, and comes first. */
export function wordsAt({ scene, former }: Slide, change: number): ClusterScene {
  if (former === null || change >= 0.5) return scene;
  const rows = scene.rows.map((row, index) => (row.hasFault ? row : (former.rows[index] ?? row)));
  return rows.every((row, index) => row === former.rows[index]) ? former : { ...former, rows };
}

/** The route of a column's crown; empty unless it goes from one broker to another. */
export function crownRoute({ crown, lane }: Column, former: Column | undefined): Path {
  if (!crown || !former?.crown || crown.y === former.crown.y) return [];
  const [from, to] = [centerOf(former.crown), centerOf(crown)];
  return pathOf(from, { x: lane, y: from.y }, { x: lane, y: to.y }, to);
}

function crownAt(column: Column, former: Column, change: number): Box | null {
  const box = column.crown ?? former.crown;
  if (box === null) return null;
  const path = crownRoute(column, former);
  if (path.length > 0) {
    const lifted = grow(box, 8 * Math.sin(Math.PI * change));
    return boxAt(pointAlong(path, change), lifted);
  }
  const size = between(
    { from: Number(former.crown !== null), to: Number(column.crown !== null) },
    change,
  );
  return grow(box, ((size - 1) * box.width) / 2);
}

function enclosureOf(column: Column, former: Column, change: number, grid: Grid): string {
  const lanes = grid.rows.map(({ brokerId, box }) => ({
    brokerId,
    box: replicaBox(grid, column.place, box),
  }));
  const { x, width } = replicaBox(grid, column.place, grid.area);
  const spine = column.place.width - width >= 8 ? 4 : 2;
  const corners = cornersAround(
    { lanes, left: x - spine, right: x + width, spine, padding: 1 },
    { from: former.isr, to: column.isr, change },
  );
  return roundedPath(corners, grid.look === 'mark' ? 5 : 10);
}

/** `change` goes from 0, as in the former scene, to 1. */
export function slidingOf(slide: Slide, change: number): Sliding {
  const { scene, former, grid } = slide;
  const pairs = scene.columns.map(
    (column, index) => [column, former?.columns[index] ?? column] as const,
  );
  return {
    enclosures: pairs.map((pair) => enclosureOf(...pair, change, grid)),
    crowns: pairs.map((pair) => crownAt(...pair, change)),
    loads: scene.rows.map(({ load }, index) => {
      const to = load?.share ?? 0;
      return between({ from: former?.rows[index]?.load?.share ?? to, to }, change);
    }),
  };
}
