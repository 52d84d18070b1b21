/** A `Room` is a free rectangle for labels. Each label takes its space from one side, and is shortened if it does not fit. */
import { series } from '#i18n/words';
import { bottomOf, clamp, rightOf, type Box, type Size } from '../../../ui/layout/geometry';
import { intersects, LINE_HEIGHT, widthOf, wrapped, type Label, type Line } from './labels';

type Side = 'left' | 'right' | 'top' | 'bottom';

/** The content of a label. `wordings` are alternative texts, the longest first, and each is a list of lines. */
export interface Words extends Pick<Label, 'tone' | 'ring'> {
  readonly wordings: readonly (readonly string[])[];
}

const SPACING = 6;
/** The total padding around a label's text: `max` where there is space, and never less than `min`. */
const PADDING = { x: { min: 8, max: 20 }, y: { min: 2, max: 9 } };
const WIDEST_LINE = 220;
const RING = { min: 18, wanted: 24, max: 46 };

export class Room {
  constructor(
    public box: Box,
    private readonly side: Side,
    readonly name = '',
  ) {}

  get isColumn(): boolean {
    return this.side === 'top' || this.side === 'bottom';
  }

  /** If `other` overlaps this room, moves the room's right edge to the left of `other`. */
  leave(other: Box): void {
    if (intersects(this.box, other))
      this.box = { ...this.box, width: other.x - SPACING - this.box.x };
  }

  fits({ width, height }: Size): boolean {
    return width <= this.box.width + 0.01 && height <= this.box.height + 0.01;
  }

  take({ width, height }: Size, side = this.side): Box {
    const { box } = this;
    const centred = {
      x: box.x + (box.width - width) / 2,
      y: box.y + (box.height - height) / 2,
      width,
      height,
    };
    if (side === 'left' || side === 'right') {
      const used = width + SPACING;
      this.box = { ...box, x: box.x + (side === 'left' ? used : 0), width: box.width - used };
      return { ...centred, x: side === 'left' ? box.x : rightOf(box) - width };
    }
    const used = height + SPACING;
    this.box = { ...box, y: box.y + (side === 'top' ? used : 0), height: box.height - used };
    return { ...centred, y: side === 'top' ? box.y : bottomOf(box) - height };
  }

  /** Places a label with the longest wording that fits, and takes its space from the room; null if no wording fits. */
  label(words: Words, side?: Side): Omit<Label, 'key' | 'testId' | 'look' | 'tooltip'> | null {
    const { tone, ring, wordings } = words;
    for (const texts of wordings) {
      // The parts of an error's name are all bold.
      const isError = /^[A-Z_]+$/.test(texts.join(''));
      const lines = texts.map((text, at): Line => ({ text, tone, bold: at === 0 || isError }));
      const inOne = isError ? [] : [[{ text: series(texts), tone, bold: true }]];
      // A wide, low room prefers one line, because two lines would touch the edge of the broker's row.
      const isStrip = !this.isColumn && this.box.width > 5 * this.box.height;
      const form =
        ring === undefined
          ? (isStrip ? [...inOne, this.wrap(lines)] : [this.wrap(lines), ...inOne])
              .map((each) => this.padded(each))
              .find((each) => this.fits(each))
          : this.withRing(lines);
      if (form === undefined) continue;
      const { width, height, ...rest } = form;
      return {
        ...rest,
        tone,
        holdsWords: true,
        box: this.take({ width, height }, side),
        ...(ring !== undefined && { ring }),
      };
    }
    return null;
  }

  private wrap(lines: readonly Line[]): readonly Line[] {
    const widest = this.box.height < 2 * LINE_HEIGHT ? Infinity : WIDEST_LINE;
    return lines.flatMap((line) => wrapped(line, Math.min(widest, this.box.width - PADDING.x.min)));
  }

  private padded(lines: readonly Line[]) {
    const [width, height] = [Math.max(...lines.map(widthOf)), lines.length * LINE_HEIGHT];
    return {
      lines,
      width: width + clamp(this.box.width - width, PADDING.x),
      height: height + clamp(this.box.height - height, PADDING.y),
    };
  }

  /** Lays out a label with a progress ring. The ring is left of the text, or above it in a narrow room. */
  private withRing(lines: readonly Line[]) {
    // The number is measured as zeros, so that the label keeps its size while the seconds count up.
    const steady = ({ text }: Line): string =>
      text.replace(/\d+(\.\d+)?/, (number) =>
        number.length > 3 ? number.replace(/\d/g, '0') : '0.0',
      );
    const words = Math.max(...lines.map((line) => widthOf({ ...line, text: steady(line) })));
    const [width, height] = [words === 0 ? 0 : words + SPACING, lines.length * LINE_HEIGHT];
    const beside = Math.min(RING.max, this.box.height, this.box.width - width);
    const above = Math.min(RING.max, this.box.height - height - 2);
    return [
      { ringSize: beside, width: beside + width, height: Math.max(beside, height) },
      { ringSize: above, width: Math.max(above, width), height: above + height, isRingAbove: true },
    ]
      .filter(
        (form) => form.ringSize >= Math.max(RING.min, Math.min(RING.wanted, this.box.height - 8)),
      )
      .map((form) => ({ ...form, lines }))
      .find((form) => this.fits(form));
  }
}
