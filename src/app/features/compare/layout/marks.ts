import type { Difference } from '#engine/comparison/difference';
import type { PartitionView } from '#core/view';
import { grow, type Box } from '../../../ui/layout/geometry';
import { boundaryX, cardBox, cellBox, laneOf, type Scene } from '../../../drawing/layout';
import type { Card } from '../../../drawing/parts';

/** The parts of one run's stage that show a difference, in the stage's units. */
export function differenceBoxes(
  difference: Difference,
  { leader, highWatermark }: PartitionView,
  { columns, layout, cards }: Scene,
): readonly Box[] {
  const headOf = (broker: number | null): readonly Box[] => {
    const box = laneOf(layout, broker)?.box;
    return box === undefined ? [] : [grow({ ...box, width: layout.log.x - box.x - 8 }, 1)];
  };
  const card = (box: Box): readonly Box[] =>
    box.width === 0 || !layout.hasCards ? [] : [grow(box, 2)];
  switch (difference.kind) {
    case 'leader':
    case 'leaderEpoch':
      return leader === null ? card(cardBox('controller', { layout, cards })) : headOf(leader);
    case 'isr': {
      const [a, b] = difference.sides;
      return [...a, ...b]
        .filter((broker) => !a.includes(broker) || !b.includes(broker))
        .flatMap(headOf);
    }
    case 'highWatermark': {
      const lane = laneOf(layout, leader);
      if (lane === undefined) return card(cardBox('controller', { layout, cards }));
      const x = boundaryX(columns, highWatermark);
      return [grow({ x, y: lane.cellY, width: 0, height: columns.cellHeight }, 7)];
    }
    case 'log': {
      const lane = laneOf(layout, difference.broker);
      return lane === undefined ? [] : [grow(cellBox(columns, lane, difference.offset), 5)];
    }
    default:
      return card(cardBox(cardOf(difference), { layout, cards }));
  }
}

/** The same in the cluster view, where a difference is a count on a card. The ring is its border, as cards can touch the edge. */
export function differenceCards(difference: Difference, cards: readonly Card[]): readonly Box[] {
  return cards.flatMap((card) => (card.name === cardOf(difference) ? card.box : []));
}

function cardOf({ kind }: Difference): 'producer' | 'consumer' | 'controller' {
  if (kind === 'response') return 'consumer';
  const isOfCluster = kind === 'offline' || kind === 'belowMinIsr' || kind === 'underReplicated';
  return isOfCluster ? 'controller' : 'producer';
}
