import type { EndPoint } from '../../../../../../core/ids';
import type { LaneLayout } from '../../layout';
import type { Point } from '../../../../../ui/layout/geometry';
import { textWidth } from '../../../../../ui/layout/text';
import type { KafkaLayout } from '../layout';
import { isNews, type Entry } from './entries';
import { sideOf, type Row, type Side } from './rows';
import { kafkaStage as t } from '../../../messages/kafka-stage';

/** How many had no room beside a lane. */
export interface MoreMark extends Point {
  readonly text: string;
}

/** From left to right. */
interface Room {
  readonly from: number;
  readonly to: number;
}

/** A row beside the lane of who asks. */
export interface Placed extends Row {
  /** Null between a client and the controller. */
  readonly lane: LaneLayout | null;
  /** Where its track ends at who is asked: all who ask the same one share it. Null for a straight line. */
  readonly port: Point | null;
  /** The part of its row that no track crosses. */
  readonly room: Room;
}

interface Track {
  readonly asked: EndPoint;
  readonly port: Point;
  readonly top: number;
  readonly bottom: number;
}

/** One for each who is asked, the shortest next to the lanes. */
function tracksOf(sides: readonly Side[], layout: KafkaLayout): readonly Track[] {
  const k = layout.scale;
  const ends = new Map<EndPoint, number[]>();
  for (const { rows } of sides) {
    for (const { entry, y } of rows) {
      const { asked } = entry.route;
      if (asked !== null) ends.set(asked, [...(ends.get(asked) ?? []), y]);
    }
  }
  const spans = Array.from(ends, ([asked, rows]) => {
    const y = sides.find(({ lane }) => lane.brokerId === asked)?.portY ?? layout.controller.y;
    return { asked, y, top: Math.min(y, ...rows), bottom: Math.max(y, ...rows) };
  }).sort((one, other) => one.bottom - one.top - (other.bottom - other.top));
  const step = Math.min(6, 12 / Math.max(1, spans.length - 1));
  return spans.map(({ asked, y, top, bottom }, index) => {
    const x = layout.corridor.from + (asked === 'controller' ? 21.5 : 7 + index * step) * k;
    return { asked, port: { x, y }, top, bottom };
  });
}

/** Right of the tracks that pass a row, and of the heads of their arrows. */
function roomAt(y: number, tracks: readonly Track[], { corridor, scale: k }: KafkaLayout): Room {
  const passing = tracks.filter(({ top, bottom }) => top < y + 14 * k && bottom > y - 20 * k);
  const last = passing.reduce((x, { port }) => Math.max(x, port.x), corridor.from);
  return { from: last + 4.5 * k, to: corridor.to - 0.5 * k };
}

function moreMark(count: number, { from, to }: Room, { y, k }: { y: number; k: number }): MoreMark {
  const words = t().more(count);
  const text = textWidth(words, { size: 11 * k }) <= to - from ? words : `+${count}`;
  return { x: (from + to) / 2, y: y + 3.5 * k, text };
}

function sidesOf(entries: readonly Entry[], layout: KafkaLayout): readonly Side[] {
  return layout.lanes.flatMap((lane) => {
    const own = entries.filter(({ route }) => route.host === lane.brokerId);
    const hasPort = entries.some(({ route }) => route.asked === lane.brokerId);
    return own.length > 0 || hasPort ? sideOf(own, { lane, hasPort }, layout) : [];
  });
}

/**
 * Gives each a row beside a lane, as far as there is room; the rest is counted. Nothing shares a row, and words stand
 * right of all tracks, so no line runs through them. Lines do share tracks and cross each other.
 */
export function placeAll(
  entries: readonly Entry[],
  layout: KafkaLayout,
): { placed: readonly Placed[]; more: readonly MoreMark[] } {
  const k = layout.scale;
  const left = sidesOf(
    entries.filter(({ route }) => route.isClients),
    layout,
  );
  const right = sidesOf(
    entries.filter(({ route }) => !route.isClients),
    layout,
  );
  const tracks = tracksOf(right, layout);
  // Along the ledger answers run to their rows.
  const door = { from: layout.door.from + 5 * k, to: layout.door.to };
  const placed: Placed[] = [];
  const more: MoreMark[] = [];
  const place = ({ lane, rows, folded, foldedY }: Side, roomOf: (y: number) => Room): void => {
    for (const { entry, y, form } of rows) {
      const port = tracks.find(({ asked }) => asked === entry.route.asked)?.port ?? null;
      placed.push({ entry, y, form, lane, port, room: roomOf(y) });
    }
    if (folded > 0) more.push(moreMark(folded, roomOf(foldedY), { y: foldedY, k }));
  };
  for (const side of left) place(side, () => door);
  for (const side of right) place(side, (y) => roomAt(y, tracks, layout));
  // Above the lanes is one row, for the newest.
  const above = entries.filter(({ route }) => route.host === null);
  const entry = above.findLast(isNews) ?? above.at(-1);
  const form = layout.phone ? 'bare' : 'above';
  if (entry !== undefined)
    placed.push({ entry, y: 5 * k, form, lane: null, port: null, room: layout.door });
  if (above.length > 1)
    more.push(
      moreMark(
        above.length - 1,
        { from: layout.promises.x, to: layout.door.from },
        { y: 9 * k, k },
      ),
    );
  return { placed, more: layout.phone ? [] : more };
}
