import { timeOfStamp } from './time';

/** `2025-03-04 10:15:02,123` */
const LENGTH = 23;

/** The latest time in lines of one layout. */
export class LatestStamp {
  time: number | null = null;
  /** The line with the latest time, and the last line with any. */
  latestLine = 0;
  lastLine = 0;
  /** The time of that last line, and the position after it. */
  lastTime: number | null = null;
  end = 0;

  /** A match of the sticky pattern ends with the time's milliseconds. */
  constructor(
    private readonly pattern: RegExp,
    readonly zone: string,
  ) {}

  /** Returns whether the pattern matches at `start`. */
  read(text: string, codes: DataView, start: number, line: number): boolean {
    const { pattern } = this;
    pattern.lastIndex = start;
    if (!pattern.test(text)) return false;
    this.end = pattern.lastIndex;
    const time = (this.lastTime = timeOfStamp(codes, this.end - LENGTH));
    if (this.time === null || (time ?? 0) > this.time) {
      this.time = time;
      this.latestLine = line;
    }
    this.lastLine = line;
    return true;
  }
}
