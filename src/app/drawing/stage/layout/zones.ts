/** Draws availability zones and the controller's voters. A run without zones or voters shows neither. */
import type { BrokerId } from '#core/ids';
import { lacksQuorum, zoneOfBroker, type ZoneView } from '#core/zone-view';
import type { FrameView } from '#core/view';
import { series } from '#i18n/words';
import { zoneName } from '#i18n/zone-name';
import { bottomOf, rightOf, type Box } from '../../../ui/layout/geometry';
import t from '#texts/cards';
import stage from '#texts/stage';
import type { Row } from './cards';
import { fontOf, widthOf, type Line } from './labels';
import type { StageLayout } from './regions';
import { shortenValue } from './shorten-value';

const GAP = 9;
const STATUS_LINE = 1;

/**
 * Adds the broker's zone to the lines of its row's head, on a line of its own or after the status. Each row names its zone, because
 * the brokers of one zone need not be adjacent.
 */
export function withZone(
  lines: readonly Line[],
  given: { zones: readonly ZoneView[]; brokerId: BrokerId; room: number; maxLines: number },
): readonly (readonly (Line & { readonly indent?: number })[])[] {
  const { zones, brokerId, maxLines } = given;
  const zone = zoneOfBroker(given, brokerId);
  const plain = lines.map((line) => [line]);
  const shared = lines.length < maxLines ? undefined : lines[STATUS_LINE];
  const indent = shared === undefined ? 0 : widthOf(shared) + GAP;
  const room = given.room - indent;
  if (zone === undefined) return plain;
  const look = { tone: zone.partitioned ? 'bad' : 'ink2', bold: zone.partitioned } as const;
  const full = stage().zone(zoneName(zone.name));
  const others = () => zones.map(({ name }) => name);
  const text =
    widthOf({ ...look, text: full }) <= room
      ? full
      : shortenValue(zoneName(zone.name), { room, font: fontOf(look) }, others);
  const name = { ...look, text, indent };
  if (widthOf(name) > room) return plain;
  return shared === undefined ? [...plain, [name]] : plain.with(STATUS_LINE, [shared, name]);
}

/** The zone that a run's only consumer names as its client.rack. */
function zoneOfConsumer({ clients, zones }: FrameView): ZoneView | undefined {
  const [consumer, other] = clients?.consumers ?? [];
  return other ? undefined : zones?.find(({ name }) => name === consumer?.settings['client.rack']);
}

/**
 * A band behind each group of adjacent rows in one zone. The last band includes the consumer's card if the consumer is in that
 * zone.
 */
export function zoneBands(
  view: FrameView,
  layout: StageLayout,
  consumer: Box | undefined,
): readonly Box[] {
  const { lanes, cluster, rows, isrPadding } = layout;
  const zones = lanes.map(({ brokerId }) => zoneOfBroker(view, brokerId));
  const [above, beside] = [Math.min(9, rows.gap / 2 - 1), 2 * isrPadding + 2];
  return lanes.flatMap(({ box, index }) => {
    const zone = zones[index];
    if (zone === undefined || zone === zones[index - 1]) return [];
    const last = lanes.find((lane) => lane.index >= index && zones[lane.index + 1] !== zone);
    const [y, bottom] = [box.y - above, bottomOf(last?.box ?? box) + above];
    const card =
      zone === zoneOfConsumer(view) && last === lanes.at(-1) && consumer && consumer.y >= y
        ? consumer
        : null;
    const x = card ? card.x - 6 : cluster.x - beside;
    const height = Math.max(bottom, card ? bottomOf(card) + 4 : 0) - y;
    return { x, y, width: rightOf(cluster) + beside - x, height };
  });
}

/** The row of the controller's card that says how many voters are up, and where they run. */
export function voterRows(view: FrameView): readonly Row[] {
  if (view.quorum === undefined) return [];
  const { voters, connected, majority } = view.quorum;
  const brokers = voters.flatMap(({ broker }) => broker ?? []);
  const zones = voters.flatMap(({ broker, zone }) => (broker === null ? (zone ?? []) : []));
  const places = [
    ...(brokers.length === 0 ? [] : [t().votersOnBrokers(series(brokers))]),
    ...(zones.length === 0 ? [] : [t().votersInZones(series([...new Set(zones)].map(zoneName)))]),
  ];
  const isWhole = connected === voters.length;
  const tone = isWhole ? 'ink2' : lacksQuorum(view) ? 'bad' : 'warn';
  return [
    {
      key: 'voters',
      name: { text: t().voters(connected, voters.length), tone, bold: !isWhole },
      // The locations are listed only while all voters are up. After “1 of 3 voters up”, they would read as that one voter's.
      notes: (isWhole ? places : []).map((text) => ({ text, tone: 'ink2' })),
      tooltip: t().votersTooltip(connected, voters.length, majority),
    },
  ];
}
