import type { Box, Point, Size } from '../../../ui/layout/geometry';
import { shortenText, textWidth, wrapText, type Font } from '../../../ui/layout/text';
import type { Tweened } from './tween';

/** The name of a colour in theme.css. `bad` is only for failure and loss. */
export type Tone = 'ink' | 'ink2' | 'accent' | 'ok' | 'warn' | 'bad';

export interface Line {
  readonly text: string;
  readonly tone?: Tone;
  readonly bold?: boolean;
  readonly mono?: boolean;
  readonly size?: number;
  /** Draws the text's numbers in shapes: a leader epoch in a hexagon, or each broker id in a circle. */
  readonly shape?: 'epoch' | 'brokers';
}

/** A line of text with a position; `y` is its vertical middle. */
export interface Text extends Line, Point, Tweened {
  readonly key?: string;
  readonly anchor?: 'middle' | 'end';
}

/** Lines of text in a rounded box. */
export interface Label extends Tweened {
  readonly key: string;
  readonly testId: string;
  readonly box: Box;
  readonly lines: readonly Line[];
  readonly tone: Tone;
  /** A `tag` has an outline, a `note` a tint, and a `flag` a solid fill. A `plate` only hides the wire under its text. */
  readonly look: 'tag' | 'note' | 'flag' | 'plain' | 'plate';
  readonly tooltip: string;
  /** How full the label's progress ring is, from 0 to 1; absent without a ring. */
  readonly ring?: number;
  readonly ringSize?: number;
  readonly isRingAbove?: boolean;
  /** The centre of the message that the label names. A line leads there, so that the label is not read as a nearby broker's. */
  readonly owner?: Point;
}

export const SMALLEST_TYPE = 14;
export const LINE_HEIGHT = 17;

export function epochText(epoch: number, { x, y }: Point, size = SMALLEST_TYPE): Text {
  return { key: 'epoch', text: `${epoch}`, shape: 'epoch', anchor: 'middle', x, y, size };
}

/** The hexagon or circle around each number of a line. Each `x` is the shape's centre, measured from the line's left end. */
export function shapesOf({ text, shape, size = SMALLEST_TYPE }: Line) {
  const height = size * (shape !== 'epoch' ? 1.25 : size > SMALLEST_TYPE ? 1.7 : 1.42);
  let right = -3;
  return (text.match(/-?\d+/g) ?? []).map((number) => {
    const width = Math.max(
      height * (shape === 'epoch' ? 0.92 : 1),
      textWidth(number, { size, tabular: true }) + size / 2,
    );
    right += width + 3;
    return { number, x: right - width / 2, width, height };
  });
}

export function fontOf({ size, bold, mono }: Omit<Line, 'text'>): Font {
  return { size: size ?? SMALLEST_TYPE, bold: bold === true, mono: mono === true, snug: true };
}

export function widthOf(line: Line): number {
  const last = line.shape && shapesOf(line).at(-1);
  return last ? last.x + last.width / 2 : textWidth(line.text, fontOf(line));
}

/** The line, shortened with an ellipsis if it is wider than `room`. */
export function fitted<Given extends Line>(line: Given, room: number): Given {
  return { ...line, text: shortenText(line.text, { room, font: fontOf(line) }) };
}

/** Wraps a line between words to the width `room`. Phrases such as "broker 2" and "6 s" are never broken. */
export function wrapped<Given extends Line>(line: Given, room: number): readonly Given[] {
  if (widthOf(line) <= room) return [line];
  const joined = line.text.replace(
    /(?<=[Bb]roker|epoch|offset) (?=\d)|(?<=\d) (?=s\b)|(?<=\d,) (?=\d)/g,
    '\u00a0',
  );
  return wrapText(joined, { room, font: fontOf(line), keepsWords: true }).map((text) => ({
    ...line,
    text: text.replaceAll('\u00a0', ' '),
  }));
}

export function textBox(text: Text): Box {
  const width = widthOf(text);
  const height = (text.shape && shapesOf(text)[0]?.height) ?? text.size ?? SMALLEST_TYPE;
  const before = text.anchor === undefined ? 0 : text.anchor === 'middle' ? width / 2 : width;
  return { x: text.x - before, y: text.y - height / 2, width, height };
}

export function centerOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

export function overlapArea(one: Box, other: Box): number {
  const width = Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x);
  const height = Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y);
  return width > 0 && height > 0 ? width * height : 0;
}

export function intersects(one: Box, other: Box): boolean {
  return (
    one.x < other.x + other.width &&
    other.x < one.x + one.width &&
    one.y < other.y + other.height &&
    other.y < one.y + one.height
  );
}

/** The size of a label's box. `padding` is the total space above and below its lines. */
export function labelSize(lines: readonly Line[], padding: number): Size {
  return {
    width: Math.max(...lines.map(widthOf)) + 12 + padding,
    height: lines.length * LINE_HEIGHT + padding,
  };
}

/** Places phrases from left to right in lines, like words in a paragraph. Phrases that do not fit in `box` are left out. */
export function flow<Phrase extends Line>(
  phrases: readonly Phrase[],
  box: Box,
  isCentred = true,
): readonly (Phrase & Text)[] {
  const lines: (Phrase & { x: number })[][] = [];
  const ends: number[] = [];
  const most = Math.floor(box.height / LINE_HEIGHT + 0.01);
  for (const phrase of phrases.map((each) => fitted(each, box.width))) {
    const width = widthOf(phrase);
    const last = Math.max(0, lines.length - 1);
    const line = (ends[last] ?? 0) + width <= box.width ? last : lines.length;
    if (line >= most) continue;
    const x = ends[line] ?? 0;
    (lines[line] ??= []).push({ ...phrase, x: box.x + x });
    ends[line] = x + width + 14;
  }
  const top = box.y + (isCentred ? (box.height - lines.length * LINE_HEIGHT) / 2 : 0);
  return lines.flatMap((line, index) =>
    line.map((phrase) => ({ ...phrase, y: top + (index + 0.5) * LINE_HEIGHT })),
  );
}
