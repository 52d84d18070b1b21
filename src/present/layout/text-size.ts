import { clamp } from '#app/ui/layout/geometry';

/** Sizes are in units in which the smallest widescreen display is 1280 by 720. */
const WIDTH = 1200;
/** Mean width of a bold letter in its own height, with what is lost at the ends of lines. */
const LETTER = 0.61;
const LINE = 1.2;
const SIZES = [31, 28, 25, 22, 20] as const;

/** The largest type in which a text of so many letters fits `width` and `height`. */
export function sizeOfText(letters: number, room: { width?: number; height: number }): number {
  const { width = WIDTH, height } = room;
  const fits = (size: number): boolean => {
    const perLine = Math.max(1, Math.floor(width / (size * LETTER)));
    return Math.ceil(letters / perLine) * size * LINE <= height;
  };
  return SIZES.find(fits) ?? 20;
}

/** Type of the choices of a question, by the longest of their words; they stand side by side. */
export function sizeOfChoices(labels: readonly string[]): number {
  const width = WIDTH / Math.max(1, labels.length) - 120;
  const longest = Math.max(
    1,
    ...labels.flatMap((label) => label.split(/[ _]/)).map((w) => w.length),
  );
  const byWord = width / (longest * LETTER + LETTER);
  const byText = Math.min(...labels.map(({ length }) => sizeOfText(length, { width, height: 80 })));
  return clamp(Math.min(byWord, byText, 28), { min: 20, max: 28 });
}

/** The progress bar shares its row with the clock. */
const PROGRESS_BAR_WIDTH = 1110;

/** How many progress bar labels fit side by side, at most nine. */
export function progressBarSpace(labels: readonly string[]): number {
  // A Han character or punctuation mark is as wide as the type is high.
  const widthOf = (label: string): number =>
    label.length * 11.6 + (label.match(/[\u3000-\u9fff\uff00-\uffef]/g)?.length ?? 0) * (20 - 11.6);
  const widest = Math.max(1, ...labels.map(widthOf));
  return clamp(Math.floor(PROGRESS_BAR_WIDTH / (widest + 14)), { min: 3, max: 9 });
}

/** The part of `total` places that is shown around `current`: from (inclusive) to (exclusive). */
export function progressBarWindow(given: { total: number; current: number; room: number }): {
  readonly from: number;
  readonly to: number;
} {
  const { total, current, room } = given;
  const from = clamp(current - Math.floor(room / 2), { min: 0, max: Math.max(0, total - room) });
  return { from, to: Math.min(total, from + room) };
}
