import type { Selection } from '#core/model';
import { bottomOf, rightOf, type Box } from '../../../ui/layout/geometry';
import { wrapError, wrapText, wrapWords } from '../../../ui/layout/text';
import t from '#texts/cards';
import { CONTROL, type ControlPlace } from './controls';
import {
  fitted,
  flow,
  fontOf,
  LINE_HEIGHT,
  textBox,
  widthOf,
  type Line,
  type Text,
} from './labels';
import type { Tweened } from './tween';

/** One row of a card: a name on the left and its value on the right. They take a line each if they do not fit on one. */
export interface Row {
  readonly key: string;
  readonly name: Line;
  readonly value?: Line;
  /** More lines under the row, shown if the card has room for them. */
  readonly notes?: readonly Line[];
  /** The name only introduces the notes, so the row is left out with them. */
  readonly isOnlyNotes?: boolean;
  /** Whether the row is highlighted as the latest change. */
  readonly isNew?: boolean;
  /** How full the bar under the row is, from 0 to 1. */
  readonly bar?: number;
  readonly tooltip: string;
  readonly selection?: Selection | undefined;
}

export interface CardContent {
  readonly name: 'producer' | 'consumer' | 'controller' | 'saved-state';
  readonly title: string;
  /** The text after the title: a setting, or a state such as "crashed". */
  readonly subtitle: Line | null;
  readonly description: string;
  readonly selection: Selection;
  readonly rows: readonly Row[];
  /** The keys of the rows, the most important first, for when not all rows fit. By default the top rows are kept. */
  readonly priority?: readonly string[];
  /** The card stays high enough for this many rows. */
  readonly leastRows?: number;
  /** The height to keep free under the title for the page's controls. It is ignored if no row would fit below them. */
  readonly controlsHeight?: number;
}

export interface PlacedRow extends Omit<Row, 'name' | 'value' | 'notes'>, Tweened {
  readonly box: Box;
  readonly texts: readonly Text[];
}

export interface Card extends Pick<CardContent, 'description' | 'selection'>, Tweened {
  readonly key: string;
  readonly name: string;
  /** The colour of the card's border; `line` by default. */
  readonly outline?: 'line' | 'accent' | 'warn';
  readonly box: Box;
  readonly heading: readonly Text[];
  readonly rows: readonly PlacedRow[];
  readonly controls?: Box;
}

/** The height that a card needs for its title and one row. */
export const LEAST_WITHOUT_CONTROLS = 63;

function titleOf({ title }: CardContent): Line {
  return { text: title, bold: true };
}

/** Lays out a card as a vertical list of rows. With `shrink`, the card is only as tall as its rows. */
export function listCard(content: CardContent, box: Box, shrink = false): Card {
  const { name, description, selection, subtitle } = content;
  const isSmall = box.height < 80;
  const padding =
    box.width >= 175 && !isSmall ? 13 : (box.width >= 156 && !isSmall) || box.width >= 200 ? 11 : 8;
  const inner = { x: box.x + padding, width: box.width - 2 * padding };
  const title: Text = {
    ...titleOf(content),
    size: isSmall ? 15 : 17,
    x: inner.x,
    y: box.y + (isSmall ? 13 : 22),
  };
  const heading = [title];
  let y = title.y + (isSmall ? 9 : 15);
  const { controlsHeight = 0 } = content;
  const hasControls = controlsHeight > 0 && box.height >= LEAST_WITHOUT_CONTROLS + controlsHeight;
  const controls = hasControls && { ...inner, y: y + 2, height: controlsHeight - CONTROL.gap };
  if (hasControls) y += controlsHeight + 2;
  // The producer's controls already show its acks and its rate, so they replace the subtitle.
  if (subtitle !== null && !(hasControls && name === 'producer')) {
    if (widthOf(title) + widthOf(subtitle) + 8 <= inner.width) {
      heading.push({ ...subtitle, x: inner.x + inner.width, y: title.y + 1, anchor: 'end' });
    } else if (!isSmall) {
      heading.push({ ...fitted(subtitle, inner.width), x: inner.x, y: y + 5 });
      y += 20;
    }
  }

  let room = bottomOf(box) - y - (isSmall ? 2 : 6);
  const kept = new Map<Row, Text[][]>();
  const byPriority = content.priority?.flatMap((key) => content.rows.filter((r) => r.key === key));
  for (const row of byPriority ?? content.rows) {
    const { main, notes } = linesOf(row, inner);
    const heightOf = (lines: Text[][]): number => lines.length * LINE_HEIGHT + extraHeight(row);
    const lines = [[...main, ...notes], main].find((each) => heightOf(each) <= room);
    if (lines === undefined) break;
    if (lines === main && row.isOnlyNotes === true) continue;
    kept.set(row, lines);
    room -= heightOf(lines);
  }
  // If a failed row is left out, the heading counts the hidden rows. Otherwise the visible failures would read as all failures.
  if (content.rows.some((row) => row.value?.tone === 'bad' && !kept.has(row))) {
    const more: Text = {
      text: t().moreRows(content.rows.length - kept.size),
      tone: 'ink2',
      x: inner.x + widthOf(title) + 10,
      y: title.y + 1,
    };
    const taken = heading[1]?.anchor === 'end' ? widthOf(heading[1]) + 8 : 0;
    if (more.x + widthOf(more) + taken <= inner.x + inner.width) heading.push(more);
  }
  const spacing = isSmall ? 0 : Math.min(9, room / Math.max(1, kept.size));
  const rows = content.rows.flatMap((row): PlacedRow[] => {
    const lines = kept.get(row);
    if (lines === undefined) return [];
    const top = y + spacing / 2;
    const height = lines.length * LINE_HEIGHT + extraHeight(row);
    y += height + spacing;
    const texts = lines.flatMap((line, index) =>
      line.map((text) => ({
        ...text,
        y: top + (index + 0.5) * LINE_HEIGHT + (row.value?.shape ? extraHeight(row) / 2 : 0),
      })),
    );
    const { selection: own, ...rest } = row;
    // The rows of a small card are too small to tap, so the whole card is one target.
    return [
      {
        ...rest,
        ...(own === undefined || isSmall ? {} : { selection: own }),
        box: { ...inner, y: top, height },
        texts,
      },
    ];
  });
  y += Math.max(0, (content.leastRows ?? 0) - rows.length) * (LINE_HEIGHT + spacing);
  const height = shrink
    ? Math.min(box.height, y + (rows.length === 0 ? 7 : 10) - box.y)
    : box.height;
  const own = { ...box, height };
  const card = { key: name, name, description, selection, box: own, heading, rows };
  return { ...card, holdsWords: true, ...(controls && { controls }) };
}

function extraHeight({ bar, value }: Row): number {
  return bar !== undefined ? 5 : value?.shape === 'epoch' ? 12 : 0;
}

function linesOf(
  { name, value, notes = [] }: Row,
  { x, width }: { x: number; width: number },
): { main: Text[][]; notes: Text[][] } {
  const left = (line: Line): Text => ({ ...fitted(line, width), x, y: 0 });
  const right = (line: Line): Text => ({ ...left(line), x: x + width, anchor: 'end' });
  const wrapped = (line: Line): Line[] => {
    const place = { room: width, font: fontOf(line) };
    if (/^\w+Exception$/.test(line.text)) {
      const parts = wrapWords(line.text.split(/(?=[A-Z])/), place);
      return parts.map((text) => ({ ...line, text: text.replaceAll(' ', '') }));
    }
    const isErrorName = /^[A-Z_]+$/.test(line.text);
    const parts = isErrorName
      ? wrapError(line.text, place)
      : wrapText(line.text, { ...place, keepsWords: true });
    return parts.map((text) => ({ ...line, text }));
  };
  const below = notes.flatMap(wrapped).map((line) => [right(line)]);
  const room = width - (value === undefined ? 0 : widthOf(value) + 8);
  // Record values are shortened; words are wrapped.
  const names =
    name.mono === true
      ? [fitted(name, room >= 26 && widthOf(name) > width / 2 ? room : width)]
      : wrapped(name);
  const main = names.map((line) => [left(line)]);
  if (value === undefined) return { main, notes: below };
  if (widthOf(names.at(-1) ?? name) <= room) main.at(-1)?.push(right(value));
  else main.push([right(value)]);
  return { main, notes: below };
}

/** A wide, low card in which the rows follow the title like phrases in a paragraph. */
export function stripCard(content: CardContent, box: Box): Card {
  const { name, description, selection, subtitle } = content;
  const phrases: (Line & { row?: Row })[] = [
    titleOf(content),
    ...(subtitle === null ? [] : [subtitle]),
    ...content.rows
      .filter(({ isOnlyNotes }) => isOnlyNotes !== true)
      .map((row) => ({
        row,
        text: phraseOf(row),
        tone: row.value?.tone ?? row.name.tone ?? 'ink',
      })),
  ];
  const x = box.x + 10;
  const texts = flow(phrases, {
    y: box.y + 1.5,
    height: box.height - 3,
    x,
    width: rightOf(box) - 10 - x,
  });
  return {
    key: name,
    name,
    description,
    selection,
    box,
    heading: texts.filter(({ row }) => row === undefined),
    // These rows are too small to tap, so the whole card is one target.
    rows: texts.flatMap(({ row, ...text }) =>
      row === undefined
        ? []
        : [{ key: row.key, tooltip: row.tooltip, box: textBox(text), texts: withShape(text, row) }],
    ),
  };
}

/** A row as one phrase. A value that is drawn in a shape is replaced by spaces of the same width, to keep its place free. */
function phraseOf({ name, value }: Row): string {
  if (value === undefined) return name.text;
  if (value.shape === undefined) return t().field(name.text, value.text);
  const spaces = (widthOf({ ...value, size: 14 }) + 4) / widthOf({ text: ' ' });
  return name.text + ' '.repeat(Math.ceil(spaces));
}

/** The texts for a row's phrase. A value with a shape, such as an epoch's hexagon, becomes a separate text after the name. */
function withShape(text: Text, { name, value }: Row): readonly Text[] {
  if (value?.shape === undefined) return [text];
  return [
    { ...text, ...name },
    { ...value, size: 14, x: text.x + widthOf(name) + 4, y: text.y },
  ];
}

export function cardControlPlaces(cards: readonly Card[]): readonly ControlPlace[] {
  return cards.flatMap(({ name: key, box, controls }) =>
    key === 'producer' || key === 'controller'
      ? { key, box: controls ?? box, isFree: controls !== undefined }
      : [],
  );
}
