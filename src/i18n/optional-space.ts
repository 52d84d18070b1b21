/**
 * In a text, ␣ stands for a space where a Han character meets a letter or a digit, and for nothing elsewhere.
 */
export const OPTIONAL_SPACE = '\u2423';

/** Resolves each `OPTIONAL_SPACE` in a formatted text. */
export function spaced(text: string): string {
  return text
    .replace(/(?<=\p{Script=Han})\u2423+(?=\w)|(?<=\w)\u2423+(?=\p{Script=Han})/gu, ' ')
    .replaceAll(OPTIONAL_SPACE, '');
}
