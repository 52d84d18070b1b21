/** What stands still in a keyframe, and where the messages between those things leave and arrive. */
import {
  bottomOf,
  grow,
  middleOf,
  rightOf,
  type Box,
  type Point,
} from '../../../ui/layout/geometry';
import type { EndPoint } from '#core/ids';
import { brokerOf, type MessageView } from '#core/view';
import type { CardName } from '#worker/protocol/index';
import type { Card } from './cards';
import { cellBox, type Columns } from './columns';
import type { Emphasis } from './emphasis';
import type { FreeSpace } from './free-space';
import type { LaneMark } from './lanes';
import { laneOf, type Lane, type StageLayout } from './layout';
import type { View } from './replicas';

export interface Backdrop {
  readonly view: View;
  readonly layout: StageLayout;
  readonly columns: Columns;
  readonly emphasis: Emphasis;
  readonly lanes: readonly LaneMark[];
  readonly cards: readonly Card[];
  readonly space: FreeSpace;
  /** The empty slots, the bars and the high watermarks. They have no text, but only a fetch may rest on them. */
  readonly slots: readonly Box[];
  /** Points on the lines of the fetches, once those have their paths. Labels keep off them where they can. */
  readonly lines: readonly Box[];
}

/** A point on the edge of a row or a card. A message waits on the side that `facing` points to. */
export interface Port extends Point {
  readonly facing: Point;
}

const [LEFT, RIGHT, UP, DOWN] = [
  { x: -1, y: 0 },
  { x: 1, y: 0 },
  { x: 0, y: -1 },
  { x: 0, y: 1 },
];

const GATE_ROOM = 110;

/** A card's box, or where it would be. */
export function cardBox(
  name: CardName,
  { cards, layout }: Pick<Backdrop, 'cards' | 'layout'>,
): Box {
  const { stacked, width, height, cluster } = layout;
  const edge = stacked ? { x: 0, y: height } : { x: width, y: cluster.y };
  return (
    cards.find((card) => card.name === name)?.box ??
    layout[name] ?? { ...edge, width: 0, height: 60 }
  );
}

/** Where a broker's next record goes. */
export function slotOf(lane: Lane, { view, columns }: Backdrop): Box {
  return cellBox(columns, lane, brokerOf(view, lane.brokerId)?.log.endOffset ?? 0);
}

/** Where a broker checks a client's request: at the edge of its row if there is room in front of that, or else at its slot. */
export function clientGate(lane: Lane, backdrop: Backdrop): Port {
  const { stacked, producer } = backdrop.layout;
  const slot = slotOf(lane, backdrop);
  const y = middleOf(slot);
  if (stacked) return { x: rightOf(slot) + 7, y, facing: RIGHT };
  return lane.progress !== null && lane.box.x - rightOf(producer) < GATE_ROOM
    ? { x: slot.x + slot.width / 2, y: bottomOf(slot) + 6, facing: DOWN }
    : { x: lane.box.x - (lane.progress === null ? 2 : 16), y, facing: LEFT };
}

export interface Rows {
  readonly lanes: readonly Pick<LaneMark, 'brokerId' | 'box'>[];
}

/** The rows of the brokers that have nothing to do with a message. It would seem to be theirs if it rested there. */
export function otherRows({ from, to }: MessageView, { lanes }: Rows): readonly Box[] {
  return lanes.flatMap(({ brokerId, box }) =>
    brokerId === from || brokerId === to ? [] : grow(box, -4),
  );
}

/** Where `end` meets the messages of `peer`. */
export function portOf(
  ends: { end: EndPoint; peer: EndPoint; client?: CardName },
  backdrop: Backdrop,
): Port {
  const { end, peer, client = 'producer' } = ends;
  const { layout } = backdrop;
  const lane = laneOf(layout, end);
  if (lane !== undefined) {
    const y = lane.cellY + layout.cellSize / 2;
    if (peer !== 'client')
      return {
        x: rightOf(lane.box),
        y: lane.progress === null ? y : middleOf(lane.progress),
        facing: LEFT,
      };
    return layout.stacked
      ? clientGate(lane, backdrop)
      : { x: lane.box.x - (layout.head === 'badge' ? 0 : 14), y, facing: LEFT };
  }
  const box = cardBox(end === 'client' && peer !== 'controller' ? client : 'controller', backdrop);
  const y = box.y + Math.min(68, box.height * 0.6);
  if (end === 'controller')
    return layout.stacked
      ? { x: layout.width - 82, y: box.y - 2, facing: UP }
      : { x: box.x - 2, y, facing: LEFT };
  // An operator has no card, and comes from the edge of the stage.
  if (peer === 'controller')
    return layout.stacked
      ? { x: 0, y: box.y - 26, facing: RIGHT }
      : { x: box.x - 40, y: layout.height - 50, facing: UP };
  if (!layout.stacked)
    return { x: rightOf(box), y: box.y + Math.min(44, box.height), facing: RIGHT };
  return { x: Math.max(box.x, rightOf(box) - 14), y: bottomOf(box), facing: DOWN };
}
