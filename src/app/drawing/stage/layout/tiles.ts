/** Metrics as tiles, with their JMX name and their old and new value. */
import type { MetricTile } from '#worker/protocol/index';
import { bottomOf, middleOf, rightOf, type Box } from '../../../ui/layout/geometry';
import { wrapWords } from '../../../ui/layout/text';
import t from '#texts/cards';
import type { Card } from './cards';
import { fitted, fontOf, LINE_HEIGHT, widthOf, type Line, type Text } from './labels';

/** The height of a metric tile that has only one line. */
export const TILE_ROW = 20;
const PADDING = 7;

function valueText(value: number | null): string {
  return value === null ? '–' : `${value}`;
}

function hasChanged({ former, value }: MetricTile): boolean {
  return former !== null && former !== value;
}

/** A metric that has risen gets the warning colour, because alerts are usually set on a rise. */
function toneOf({ former, value }: MetricTile): 'warn' | 'accent' {
  return (value ?? 0) > (former ?? 0) ? 'warn' : 'accent';
}

function ownerOf({ broker, kind }: MetricTile): string {
  const owner = broker === null ? t().ofController : t().broker(broker);
  return kind === 'meter' ? t().countOn(owner) : owner;
}

/** The texts for a metric's value, starting at `x`. A metric that has changed shows "old → new". */
function valuesAt(tile: MetricTile, { x, y, size }: Record<'x' | 'y' | 'size', number>): Text[] {
  const now: Line = {
    text: valueText(tile.value),
    size,
    bold: true,
    tone: hasChanged(tile) ? toneOf(tile) : 'ink',
  };
  if (!hasChanged(tile)) return [{ ...now, x, y }];
  const former: Line = { text: `${valueText(tile.former)} →`, size, tone: 'ink2' };
  return [
    { ...former, x, y },
    { ...now, x: x + widthOf(former) + size / 3, y },
  ];
}

function cardOf(tile: MetricTile, box: Box, heading: readonly Text[]): Card {
  const { name, broker, former, value } = tile;
  const values = hasChanged(tile)
    ? t().changed(valueText(former), valueText(value))
    : valueText(value);
  return {
    key: `metric-${name}`,
    name: `metric-${name}`,
    description: t().metric(name, ownerOf(tile), values),
    selection: broker === null ? { kind: 'controller' } : { kind: 'broker', broker },
    box,
    heading,
    rows: [],
    outline: hasChanged(tile) ? toneOf(tile) : 'line',
  };
}

/** The lines of each metric's name. A name wider than `room` is broken before a capital letter. */
function namesOf(tiles: readonly MetricTile[], room: number): readonly (readonly Line[])[] {
  const look = { bold: tiles.every(({ name }) => widthOf({ text: name, bold: true }) <= room) };
  return tiles.map(({ name }) => {
    const parts = wrapWords(name.split(/(?=[A-Z])/), { room, font: fontOf(look) });
    const texts =
      widthOf({ ...look, text: name }) <= room
        ? [name]
        : parts.map((part) => part.replaceAll(' ', ''));
    return texts.map((text): Line => ({ ...look, text }));
  });
}

/** The height of a tile whose values have the font size `size`. */
function needed(size: number, name: readonly Line[]): number {
  return name.length * LINE_HEIGHT + size * 1.5 + 6;
}

export function leastTilesHeight(tiles: readonly MetricTile[], width: number): number {
  return namesOf(tiles, width - 2 * PADDING).reduce((sum, name) => sum + needed(14, name) + 3, 0);
}

/** Stacks metric tiles vertically in `area`. In a wide area, each tile takes only one line. */
export function tileCards(tiles: readonly MetricTile[], area: Box): readonly Card[] {
  if (area.width >= 300) return tiles.map((tile, index) => rowTile(tile, index, area));
  const room = area.width - 2 * PADDING;
  const names = namesOf(tiles, room);
  const size =
    [26, 20].find(
      (each) => names.reduce((sum, lines) => sum + needed(each, lines) + 8, 0) <= area.height,
    ) ?? 14;
  let y = area.y;
  return tiles.flatMap((tile, index) => {
    const lines = names[index] ?? [];
    const box = { ...area, y, height: needed(size, lines) };
    if (bottomOf(box) > bottomOf(area)) return [];
    y = bottomOf(box) + (size > 14 ? 8 : 3);
    const x = box.x + PADDING;
    const valueY = bottomOf(box) - size * 0.75;
    const values = valuesAt(tile, { x, y: valueY, size });
    const left = room - values.reduce((sum, text) => sum + widthOf(text) + size / 3, 0);
    const owner: Line = { text: ownerOf(tile), tone: 'ink2' };
    return cardOf(tile, box, [
      ...lines.map((line, at) => ({ ...line, x, y: box.y + 5 + (at + 0.5) * LINE_HEIGHT })),
      ...values,
      ...(widthOf(owner) <= left
        ? [{ ...owner, x: x + room, y: valueY, anchor: 'end' } as const]
        : []),
    ]);
  });
}

function rowTile(tile: MetricTile, index: number, area: Box): Card {
  const box = { ...area, y: area.y + index * TILE_ROW, height: TILE_ROW - 1 };
  const y = middleOf(box);
  const x =
    rightOf(box) -
    PADDING -
    valuesAt(tile, { x: 0, y, size: 14 }).reduce((sum, text) => sum + widthOf(text) + 5, 0);
  const owner: Text = {
    text: t()
      .field(ownerOf({ ...tile, kind: 'gauge' }), '')
      .trim(),
    tone: 'ink2',
    x: x - 10,
    y,
    anchor: 'end',
  };
  const name = fitted<Line>(
    { text: tile.name, bold: true },
    owner.x - widthOf(owner) - box.x - 2 * PADDING,
  );
  return cardOf(tile, box, [
    { ...name, x: box.x + PADDING, y },
    owner,
    ...valuesAt(tile, { x, y, size: 14 }),
  ]);
}
