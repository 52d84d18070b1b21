/** Paths between the cards, the brokers and their replicas. They keep to the margins, the gaps and the columns' lanes. */
import { bottomOf, middleOf, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { pathOf, type Path } from '../../stage/layout/paths';
import type { Grid } from './grid';

export type CardName = 'producer' | 'consumer' | 'controller';

/** The margin that a card is reached by. */
export function marginOf({ arrangement, margins }: Grid, card: CardName): number {
  const isRight =
    arrangement === 'wide' ? card === 'controller' : arrangement !== 'side' && card !== 'producer';
  return isRight ? margins.right : margins.left;
}

/** From the edge of a card into a margin. */
function exitOf(grid: Grid, card: CardName, x: number): Point[] {
  const box = grid[card];
  if (x > box.x && x < rightOf(box)) return [{ x, y: box.y < grid.area.y ? bottomOf(box) : box.y }];
  const y = box.y + 22;
  return [
    { x: x < box.x ? box.x : rightOf(box), y },
    { x, y },
  ];
}

/** From a card to a height in a margin. */
export function cardToMargin(grid: Grid, card: CardName, to: Point): Path {
  return pathOf(...exitOf(grid, card, to.x), to);
}

/** From a card to the end of a broker's row. */
export function cardToRow(grid: Grid, card: CardName, row: Box): Path {
  const [x, y] = [marginOf(grid, card), middleOf(row)];
  return pathOf(...cardToMargin(grid, card, { x, y }), {
    x: x < row.x ? grid.area.x : rightOf(row),
    y,
  });
}

/** From a card along the gap above a row, and down to a replica's edge at `to`. */
export function cardToReplica(grid: Grid, card: CardName, row: Box, to: Point): Path {
  const y = row.y - grid.gap / 2;
  const bend = { x: marginOf(grid, card), y };
  return pathOf(...cardToMargin(grid, card, bend), { x: to.x, y }, to);
}

/** Along a lane, from the edge of one replica to that of another. */
export function replicaToReplica(x: number, from: Box, to: Box): Path {
  return from.y < to.y
    ? pathOf({ x, y: bottomOf(from) }, { x, y: to.y })
    : pathOf({ x, y: from.y }, { x, y: bottomOf(to) });
}

/**
 * An operator has no card, only a name: below the controller's card, or else in the corner above the brokers' names.
 * `name` is where that text begins.
 */
export function controllerToOperator(grid: Grid): { path: Path; name: Point } {
  const { arrangement, area, margins, controller } = grid;
  if (arrangement === 'wide') {
    const y = Math.min(bottomOf(area), bottomOf(controller)) - 10;
    const path = cardToMargin(grid, 'controller', { x: margins.right, y });
    return {
      path: pathOf(...path, { x: controller.x + 16, y }),
      name: { x: controller.x + 21, y },
    };
  }
  const end = { x: margins.left, y: area.y - 10 };
  return {
    path: cardToMargin(grid, 'controller', end),
    name: { x: end.x - 4, y: end.y - 10 },
  };
}
