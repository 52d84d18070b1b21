/** Zones as bands behind the rows. Brokers keep their order, so a zone whose brokers are not neighbours has several bands. */
import { zoneOfBroker } from '#core/zone-view';
import type { FrameView } from '#core/view';
import { zoneName } from '#i18n/zone-name';
import { bottomOf, grow, middleOf, type Box } from '../../../ui/layout/geometry';
import { SMALLEST_TYPE, widthOf, type Line } from '../../stage/layout/labels';
import stage from '#texts/stage';
import type { Grid } from './grid';

export interface ZoneBand {
  readonly box: Box;
  /** The whole zone is down or partitioned. */
  readonly hasFailed: boolean;
  /** Reads upwards. Null where each row names its zone instead. */
  readonly name: { readonly line: Line; readonly box: Box } | null;
}

export function zoneBands(
  view: FrameView,
  { rows, area, gap, zoneStrip }: Grid,
): readonly ZoneBand[] {
  const zones = rows.map(({ brokerId }) => zoneOfBroker(view, brokerId));
  return rows.flatMap(({ box }, index) => {
    const zone = zones[index];
    if (zone === undefined || zone === zones[index - 1]) return [];
    const last = rows.find((_, at) => at >= index && zones[at + 1] !== zone)?.box ?? box;
    const hasFailed = zone.partitioned || zone.down === 'all';
    const line: Line = {
      text: stage().zone(zoneName(zone.name)),
      tone: hasFailed ? 'bad' : 'ink',
      bold: true,
    };
    const height = widthOf(line);
    const place = { x: area.x + 3, y: middleOf(box) - height / 2, width: SMALLEST_TYPE, height };
    return {
      box: grow({ ...area, y: box.y, height: bottomOf(last) - box.y }, gap / 2 - 1),
      hasFailed,
      name: zoneStrip === 0 ? null : { line, box: place },
    };
  });
}
