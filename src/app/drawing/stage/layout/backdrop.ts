/** What stands still in a keyframe. The wires, the requests and the labels are laid out on it. */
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
  /** The brokers that hand-made writes wait for, or else the leader. */
  readonly writtenTo: readonly (BrokerId | null)[];
}

/** A card's box, or where it would be. */
export function cardBox(
  name: CardName,
  { cards, layout }: Pick<Backdrop, 'cards' | 'layout'>,
): Box {
  const { stacked, width, height } = layout;
  const edge = stacked ? { x: 0, y: height, width } : { x: width, y: height / 2, width: 0 };
  return cards.find((card) => card.name === name)?.box ?? layout[name] ?? { ...edge, height: 0 };
}
