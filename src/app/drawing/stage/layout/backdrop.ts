/** The parts of a keyframe that are laid out first, such as rows and cards. Wires, requests and labels are placed around them. */
import type { BrokerId } from '#core/ids';
import type { FrameView } from '#core/view';
import type { CardName } from '#worker/protocol/index';
import type { Box } from '../../../ui/layout/geometry';
import type { Card } from './cards';
import type { Columns } from './columns';
import type { Emphasis } from './emphasis';
import type { LaneMark } from './lanes';
import type { StageLayout } from './regions';

export interface Backdrop {
  readonly view: FrameView;
  readonly layout: StageLayout;
  readonly columns: Columns;
  readonly emphasis: Emphasis;
  readonly lanes: readonly LaneMark[];
  readonly cards: readonly Card[];
  /** The brokers that have a pending, manually sent produce request, or else the leader. The producer's wires lead to them. */
  readonly writtenTo: readonly (BrokerId | null)[];
}

/** The box of a card. For a card that is not drawn, it is the card's reserved place, or else the stage's edge. */
export function cardBox(
  name: CardName,
  { cards, layout }: Pick<Backdrop, 'cards' | 'layout'>,
): Box {
  const { stacked, width, height } = layout;
  const edge = stacked ? { x: 0, y: height, width } : { x: width, y: height / 2, width: 0 };
  return cards.find((card) => card.name === name)?.box ?? layout[name] ?? { ...edge, height: 0 };
}
