import { lastTimeIn } from './time';

/** `2025-03-04 10:15:02,123` */
const LENGTH = 23;

/** The latest time in lines of one layout. Such times sort as text, so only the latest is parsed. */
export class LatestStamp {
  /** The line with the latest time, and the last line with any. */
  latestLine = 0;
  lastLine = 0;
  private readonly codes = new Uint16Array(LENGTH);

  /** A match of the sticky pattern ends with the time's milliseconds. */
  constructor(
    private readonly pattern: RegExp,
    readonly zone: string,
  ) {}

  get time(): number | null {
    return lastTimeIn(String.fromCharCode(...this.codes));
  }

  /** Returns whether the pattern matches at `start`. */
  read(text: string, start: number, line: number): boolean {
    const { pattern, codes } = this;
    pattern.lastIndex = start;
    if (!pattern.test(text)) return false;
    const from = pattern.lastIndex - LENGTH;
    let at = 0;
    while (at < LENGTH && text.charCodeAt(from + at) === codes[at]) at++;
    if (at < LENGTH && text.charCodeAt(from + at) > (codes[at] ?? 0)) {
      for (; at < LENGTH; at++) codes[at] = text.charCodeAt(from + at);
      this.latestLine = line;
    }
    this.lastLine = line;
    return true;
  }
}
