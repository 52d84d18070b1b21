/** Faults of the network, as on the stage: a sign at the broker that is cut off, and a broken line to the other end. */
import type { FrameView } from '#core/view';
import { bottomOf, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { describeFault, faultsOf, type Fault } from '../../stage/layout/faults';
import type { LinkMark, Wire } from '../../stage/layout/links';
import { SIGN_RADIUS } from '../../stage/layout/sizes';
import { angleAt, bracket, pathOf, type Path } from '../../stage/layout/paths';
import { rowOf, type Grid } from './grid';

type CardName = 'producer' | 'consumer' | 'controller';

/** The margin that a card is reached by. */
function marginOf({ arrangement, margins }: Grid, card: CardName): number {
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
function cardToMargin(grid: Grid, card: CardName, to: Point): Path {
  return pathOf(...exitOf(grid, card, to.x), to);
}

function signY(row: Box, place: number): number {
  return Math.min(row.y + 11 + place * (2 * SIGN_RADIUS + 2), bottomOf(row) - 6);
}

/** From the sign to the other end. */
function lineOf({ owner, peer }: Fault, place: number, grid: Grid): Path {
  const [row = grid.area, other] = [rowOf(grid, owner)?.box, rowOf(grid, peer)?.box];
  const y = signY(row, place);
  const { right } = grid.margins;
  if (other !== undefined)
    return bracket({ x: right, y }, right, { x: rightOf(other), y: signY(other, 0) });
  const card = peer === 'client' && owner !== 'controller' ? 'producer' : 'controller';
  // Where the cards are above and below the rows, only the right margin is wide enough for a sign.
  const isBeside = grid.arrangement === 'wide' || grid.arrangement === 'side';
  const sign = { x: isBeside ? marginOf(grid, card) : right, y };
  return cardToMargin(
    grid,
    isBeside || card === 'controller' ? card : 'consumer',
    sign,
  ).toReversed();
}

export function linkMarks(view: FrameView, grid: Grid): readonly (LinkMark & Wire)[] {
  const faults = faultsOf(view);
  return faults.map((fault) => {
    const { from, to, owner, state, oneWay } = fault;
    const states = new Set(faults.flatMap((each) => (each.owner === owner ? each.state : [])));
    const line = lineOf(fault, [...states].indexOf(state), grid);
    const [sign = { x: 0, y: 0 }] = line;
    // A broker's faults can share a sign, so only a single one shows the direction that works.
    const isAlone = !faults.some((each) => each !== fault && each.owner === owner);
    const direction = angleAt(line, sign) + (from === owner ? 180 : 0);
    return {
      ...(oneWay && isAlone && state !== 'slow' && { direction }),
      key: `${from} ${to}`,
      ends: [from, to],
      from,
      to,
      state,
      line,
      ...sign,
      description: describeFault(fault),
    };
  });
}
