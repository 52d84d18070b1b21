import { clamp, grow, type Box, type Limits, type Point } from '../../../ui/layout/geometry';
import { shortenText, textWidth, type Font } from '../../../ui/layout/text';
import type { Tweened } from './tween';

/** The name of a colour in theme.css. `bad` is only for failure and loss. */
export type Tone = 'ink' | 'ink2' | 'accent' | 'ok' | 'warn' | 'bad';

export interface Line {
  readonly text: string;
  readonly tone?: Tone;
  readonly bold?: boolean;
  readonly mono?: boolean;
  readonly size?: number;
  /** A leader epoch is in a hexagon, and each broker's number in a circle. */
  readonly shape?: 'epoch' | 'brokers';
}

/** A line at its place; `y` is its middle. */
export interface Text extends Line, Point, Tweened {
  readonly key?: string;
  readonly anchor?: 'middle' | 'end';
}

/** Lines in a rounded box. */
export interface Label extends Tweened {
  readonly key: string;
  readonly testId: string;
  readonly box: Box;
  readonly lines: readonly Line[];
  readonly tone: Tone;
  /** A tag has an outline, a note a tint, and a flag is filled. */
  readonly look: 'tag' | 'note' | 'flag' | 'plain';
  readonly tooltip: string;
  /** How full the ring before the text is, from 0 to 1. */
  readonly ring?: number;
  /** The middle of the message that it is about. A line leads there, so that it cannot seem to be about a broker nearby. */
  readonly owner?: Point;
}

export const SMALLEST_TYPE = 14;
export const LINE_HEIGHT = 17;

/** The room of the ring in a label of this height. */
export function ringWidth(height: number): number {
  return Math.max(24, height) + 2;
}

export function epochText(epoch: number, { x, y }: Point, size = SMALLEST_TYPE): Text {
  return { key: 'epoch', text: `${epoch}`, shape: 'epoch', anchor: 'middle', x, y, size };
}

/** The numbers of a line with a shape. Each `x` is the middle of a shape, from the line's left end. */
export function shapesOf({ text, shape, size = SMALLEST_TYPE }: Line) {
  const height = size * (shape !== 'epoch' ? 1.25 : size > SMALLEST_TYPE ? 1.7 : 1.42);
  let right = -3;
  return (text.match(/-?\d+/g) ?? []).map((number) => {
    const width = Math.max(
      height * (shape === 'epoch' ? 0.92 : 1),
      size * (0.65 * number.length + 0.5),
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

export function labelPadding({ spacious }: { spacious: boolean }): number {
  return spacious ? 9 : 2;
}

/** The size of a label. `padding` is the space above and below its lines, in all. */
export function labelSize(
  lines: readonly Line[],
  { padding, hasRing = false }: { padding: number; hasRing?: boolean },
): Pick<Box, 'width' | 'height'> {
  const height = lines.length * LINE_HEIGHT + padding;
  // The seconds beside a ring count, and the label must not change its size with every tenth.
  const steady = (line: Line): Line => ({
    ...line,
    text: line.text.replace(/\d+(\.\d+)?/, (number) =>
      number.length > 3 ? number.replace(/\d/g, '0') : '000',
    ),
  });
  const words = Math.max(...(hasRing ? lines.map(steady) : lines).map(widthOf));
  return {
    width:
      (words === 0 ? 0 : words + 12 + Math.min(9, padding)) + (hasRing ? ringWidth(height) : 0),
    height,
  };
}

/** A label that is looking for a place. */
export interface LabelRequest extends Omit<Label, 'box' | 'lines'> {
  /** Ways to say it, the best first. */
  readonly wordings: readonly (readonly Line[])[];
  /** The preferred x of its left edge, or of the part that `align` names: 0.5 is the middle, 1 the right edge. */
  readonly x: number;
  readonly align?: number;
  /** Possible heights of its middle, the best first. */
  readonly rows: readonly number[];
  readonly within?: Limits;
}

/** What a worse row and a shorter wording cost, as a distance from the preferred x. */
const ROW_COST = 20;
const WORDING_COST = 160;
const OVERLAP_COST = 1000;
/** A label on another label makes both unreadable, which is worse than covering anything else. */
const LABEL_OVERLAP_COST = 50 * OVERLAP_COST;

/**
 * Places labels in order, each as near to its preferred spot as it can be without covering an obstacle or an earlier
 * label. If no spot is free, it takes the one that covers least.
 */
export function placeLabels(
  requests: readonly LabelRequest[],
  area: { width: number; height: number; obstacles: readonly Box[]; padding: number },
): readonly Label[] {
  const taken = [...area.obstacles];
  return requests.flatMap((request) => {
    const { wordings, x, align = 0, rows, within, ...label } = request;
    const labels = taken.slice(area.obstacles.length);
    let best = { cost: Infinity, label: [] as Label[] };
    wordings.forEach((lines, wording) => {
      const size = labelSize(lines, { padding: area.padding, hasRing: label.ring !== undefined });
      const max = Math.min(within?.max ?? Infinity, area.width - 2) - size.width;
      const limits = { min: Math.max(2, Math.min(within?.min ?? 2, max)), max };
      const wanted = x - align * size.width;
      rows.forEach((middle, row) => {
        const baseCost =
          wording * WORDING_COST + row * ROW_COST + Math.abs(middle - (rows[0] ?? middle));
        if (baseCost >= best.cost) return;
        const y = clamp(middle - size.height / 2, { min: 1, max: area.height - size.height - 1 });
        const near = taken.filter((box) => box.y < y + size.height && box.y + box.height > y);
        const beside = near.flatMap((box) => [box.x + box.width + 6, box.x - size.width - 6]);
        for (const left of [wanted, ...beside]) {
          const box = { x: clamp(left, limits), y, ...size };
          const inner = grow(box, -0.5);
          const clipped = Math.max(0, limits.min - max) * size.height;
          const covered = near.reduce((sum, other) => sum + overlapArea(inner, other), clipped);
          const onLabels = labels.reduce((sum, other) => sum + overlapArea(inner, other), 0);
          const cost =
            baseCost +
            Math.abs(box.x - wanted) +
            covered * OVERLAP_COST +
            onLabels * LABEL_OVERLAP_COST;
          if (cost < best.cost) best = { cost, label: [{ ...label, box, lines }] };
        }
      });
    });
    taken.push(...best.label.map(({ box }) => box));
    return best.label;
  });
}

/** Sets phrases from left to right in lines, like words in a paragraph. Those that do not fit are left out. */
export function flow<Phrase extends Line>(
  phrases: readonly Phrase[],
  box: Box,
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
  const top = box.y + (box.height - lines.length * LINE_HEIGHT) / 2;
  return lines.flatMap((line, index) =>
    line.map((phrase) => ({ ...phrase, y: top + (index + 0.5) * LINE_HEIGHT })),
  );
}
