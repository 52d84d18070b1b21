import type { Difference } from '../../../../engine/comparison/difference';
import type { FrameData } from '../../../../worker/protocol';
import { grow, type Box } from '../../../ui/layout/geometry';
import { boundaryX, cellBox, columnsOf, laneOf, type StageLayout } from '../../../drawing/layout';

/** The parts of one run's stage that show a difference, in the stage's units. */
export function differenceBoxes(
  difference: Difference,
  { frame, layout }: { frame: FrameData; layout: StageLayout },
): readonly Box[] {
  const { leader, highWatermark } = frame.view.partition;
  const columns = columnsOf(frame, layout);
  const headOf = (broker: number | null): readonly Box[] => {
    const box = laneOf(layout, broker)?.box;
    return box === undefined ? [] : [grow({ ...box, width: layout.log.x - box.x - 8 }, -1)];
  };
  const card = (box: Box | null): readonly Box[] => (box === null || !layout.hasCards ? [] : [box]);
  switch (difference.kind) {
    case 'leader':
    case 'leaderEpoch':
      return leader === null ? card(layout.controller) : headOf(leader);
    case 'isr': {
      const [a, b] = difference.sides;
      return [...a, ...b]
        .filter((broker) => !a.includes(broker) || !b.includes(broker))
        .flatMap(headOf);
    }
    case 'highWatermark': {
      const lane = laneOf(layout, leader);
      if (lane === undefined) return card(layout.controller);
      const x = boundaryX(columns, highWatermark);
      return [grow({ x, y: lane.cellY, width: 0, height: columns.cellHeight }, 9)];
    }
    case 'log': {
      const lane = laneOf(layout, difference.broker);
      return lane === undefined ? [] : [grow(cellBox(columns, lane, difference.offset), 5)];
    }
    case 'produce':
    case 'score':
      return card(layout.producer);
    case 'response':
      return card(layout.consumer);
  }
}
