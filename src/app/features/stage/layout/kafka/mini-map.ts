import type { Moment } from '../../../../run/moment';
import type { LogGrid } from '../columns';
import { miniMap, type MiniMapMark } from '../mini-map';
import type { KafkaLayout } from './layout';

/**
 * The mini-map of Kafka's stage. An operator's messages travel where it stands, above the lanes: it is null while there
 * is one, unless somebody holds the window with it.
 */
export function kafkaMiniMap(
  moment: Moment,
  layout: KafkaLayout,
  grid: LogGrid,
): MiniMapMark | null {
  const { held, view } = moment.frame;
  const isTaken =
    !layout.phone &&
    view.messages.some(({ from, to }) => typeof from === 'string' && typeof to === 'string');
  return isTaken && held === null ? null : miniMap(moment, layout, grid);
}
