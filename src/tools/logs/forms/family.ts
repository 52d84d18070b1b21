import type { Findings } from '../store/findings';
import type { Line } from './line';

/** Reads the message whose keyword begins at `at`, and returns whether it recognised a complete one. */
export type LineReader = (text: string, at: number) => boolean;

/**
 * Makes one file's readers for a family of lines, by keyword. A keyword has at least eight characters. It is searched
 * for before JSON is unwrapped, so it avoids what encoders escape: tabs, quotes, slashes, `=`, `<` and `>`.
 */
export type Family = (
  findings: Findings,
  line: Line,
  fileName: string,
) => Readonly<Record<string, LineReader>>;
