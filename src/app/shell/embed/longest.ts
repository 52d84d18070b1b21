/** How many captions are measured. Two of about the same length may need different numbers of lines. */
const MEASURED = 8;

/**
 * The longest of some captions, by characters, the longest first. Room for these is nearly always room for all: lines
 * break at words and letters differ in width, so a shorter caption may still need one line more.
 */
export function longest<Caption>(
  captions: readonly Caption[],
  lengthOf: (caption: Caption) => number,
): readonly Caption[] {
  return captions.toSorted((one, other) => lengthOf(other) - lengthOf(one)).slice(0, MEASURED);
}
