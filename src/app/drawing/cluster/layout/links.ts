/** Faults of the network, as on the stage: a sign at the broker that is cut off, and a broken line to the other end. */
import { nodeNamed } from '../../../../i18n/words';
import { bottomOf, grow, rightOf, type Box } from '../../../ui/layout/geometry';
import { faultsOf, SIGN_RADIUS, type Fault, type LinkMark } from '../../stage/layout/links';
import { arrowOf, type Path } from '../../stage/layout/paths';
import type { View } from '../../stage/layout/replicas';
import { bracket } from '../../stage/layout/routes';
import { traffic } from '../../stage/messages/traffic';
import { rowOf, type Grid } from './grid';
import { cardToMargin, marginOf } from './routes';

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

export function linkMarks(view: View, grid: Grid): readonly LinkMark[] {
  const faults = faultsOf(view);
  const lines = faults.map((fault) => {
    const own = faults.filter(({ owner }) => owner === fault.owner);
    const place = [...new Set(own.map(({ state }) => state))].indexOf(fault.state);
    const line = lineOf(fault, place, grid);
    return { fault, line, sign: line[0] ?? { x: 0, y: 0 } };
  });
  const signs = lines.map(({ sign }) => grow({ ...sign, width: 0, height: 0 }, SIGN_RADIUS));
  return lines.map(({ fault, line, sign }) => {
    const { from, to, owner, state, oneWay, words } = fault;
    const describe = oneWay ? traffic().oneWayLink : traffic().link;
    return {
      key: `${from} ${to}`,
      from,
      to,
      state,
      oneWay: oneWay && owner === from,
      arrow: arrowOf(line, signs),
      sign,
      end: line.at(-1) ?? sign,
      receded: false,
      description: describe(nodeNamed(from), nodeNamed(to), words),
    };
  });
}
