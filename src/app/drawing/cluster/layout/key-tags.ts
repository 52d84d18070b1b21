/**
 * The producer's card with each record's key as a tag that leads to its partition.
 *
 *   a         ✓ acknowledged
 *   (o╖ alice) ──▶ orders-1
 */
import { clamp, rightOf, type Box } from '../../../ui/layout/geometry';
import { listCard, type Card, type CardContent, type PlacedRow } from '../../stage/layout/cards';
import { fitted, textBox, widthOf, type Line, type Text } from '../../stage/layout/labels';
import t from '#texts/cluster';

export interface KeyRoute {
  readonly key: string;
  readonly partition: string;
}

export interface KeyTag {
  readonly box: Box;
  readonly text: Text;
  /** The SVG path of its arrow. */
  readonly arrow: string;
}

export interface KeyedCard extends Card {
  readonly tags?: readonly KeyTag[];
}

/** By the key of the record's row. */
type Routes = ReadonlyMap<string, KeyRoute>;

const ICON_ROOM = 23;
const ARROW_ROOM = 20;
const TAG_HEIGHT = 18;
const STRIP = { lines: 3, title: 80, record: { min: 17, max: 120 }, route: 152, outcome: 140 };

function tagOf(key: string, x: number, partition: Text): KeyTag {
  const { y } = partition;
  const end = textBox(partition).x;
  const text = fitted<Text>({ text: key, x: x + ICON_ROOM, y }, end - x - ICON_ROOM - ARROW_ROOM);
  const box = {
    x,
    y: y - TAG_HEIGHT / 2,
    width: ICON_ROOM + widthOf(text) + 6,
    height: TAG_HEIGHT,
  };
  return {
    box,
    text,
    arrow: `M${rightOf(box)} ${y}H${end - 4}m-6-4l6 4-6 4`,
  };
}

function partitionLine({ partition }: KeyRoute, width: number): Line {
  return fitted({ text: partition, bold: true }, width / 2);
}

function described(tooltip: string, { key, partition }: KeyRoute): string {
  return `${tooltip} ${t().keySelects(key, partition)}`;
}

export function keyedList(content: CardContent, routes: Routes, box: Box): KeyedCard {
  const rows = content.rows.map((row) => {
    const route = routes.get(row.key);
    if (route === undefined) return row;
    const notes = [...(row.notes ?? []), partitionLine(route, box.width - 20)];
    return { ...row, notes, isOnlyNotes: true, tooltip: described(row.tooltip, route) };
  });
  const card = listCard({ ...content, rows }, box, true);
  const tags = card.rows.flatMap(({ key, texts, box: { x } }) => {
    const [route, partition] = [routes.get(key), texts.at(-1)];
    return route === undefined || partition === undefined ? [] : tagOf(route.key, x, partition);
  });
  return { ...card, tags };
}

/** A wide, low card has one line for each of its most important records. */
export function keyedStrip(content: CardContent, routes: Routes, box: Box): KeyedCard {
  const { name, title, description, selection, priority = [] } = content;
  const records = content.rows.filter(({ value }) => value !== undefined && value.text !== '');
  const kept = priority
    .filter((key) => records.some((row) => row.key === key))
    .slice(0, STRIP.lines);
  const x = box.x + STRIP.title;
  const recordRoom = clamp(box.width - STRIP.title - STRIP.route - STRIP.outcome, STRIP.record);
  const end = x + recordRoom + STRIP.route;
  const lineY = (line: number): number => box.y + 11 + line * (TAG_HEIGHT + 1);
  const tags: KeyTag[] = [];
  const rows = records
    .filter(({ key }) => kept.includes(key))
    .map(({ key, name: record, value = record, tooltip }, line): PlacedRow => {
      const [route, y] = [routes.get(key), lineY(line)];
      const right = rightOf(box) - 5;
      const room = route === undefined ? STRIP.route : right - end - 3;
      const texts: Text[] = [
        { ...fitted(record, route === undefined ? STRIP.title : recordRoom - 2), x, y },
        { ...fitted(value, room), x: right, y, anchor: 'end' },
      ];
      const row = {
        key,
        texts,
        tooltip,
        box: { x, y: y - TAG_HEIGHT / 2, width: right - x, height: TAG_HEIGHT },
      };
      if (route === undefined) return row;
      const partition: Text = {
        ...partitionLine(route, STRIP.route),
        x: end - 4,
        y,
        anchor: 'end',
      };
      tags.push(tagOf(route.key, x + recordRoom, partition));
      return { ...row, texts: [...texts, partition], tooltip: described(tooltip, route) };
    });
  const heading = [{ text: title, bold: true, x: box.x + 10, y: lineY(0) }];
  return { key: name, name, description, selection, box, heading, rows, tags };
}
