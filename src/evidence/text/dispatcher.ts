import { readersOf } from '../forms/index';
import type { Line, LineReader } from '../forms/line';
import type { Findings } from '../store/findings';
import { KeywordFinder } from './keywords';

/** A reader may search the whole line, so a line that is full of keywords must not get an attempt for each. */
const FAILED_ATTEMPTS = 16;

/** Hands each unwrapped line of one file to the reader of its keyword, and counts the lines. */
export class LineDispatcher {
  private readonly finder: KeywordFinder<LineReader>;
  private readonly line: Line;

  constructor(
    private readonly findings: Findings,
    name: string,
  ) {
    this.line = {
      file: findings.addFile(name),
      number: 0,
      ordinal: 0,
      text: '',
      time: null,
      timeInherited: false,
      resumeAt: null,
      readNextLine: null,
    };
    this.finder = new KeywordFinder(readersOf(findings, this.line, name));
  }

  get wantsNextLine(): boolean {
    return this.line.readNextLine !== null;
  }

  /** The position of the next keyword, or the end of the text. */
  nextKeyword(text: string, from: number): number {
    const at = this.finder.find(text, from);
    return at < 0 ? text.length : at;
  }

  /** Counts a line that has no keyword. */
  pass(isBlank: boolean): void {
    this.line.ordinal++;
    if (!isBlank) this.findings.unrecognisedLines++;
  }

  read(text: string, number: number, time: number | null, timeInherited: boolean): void {
    if (this.dispatch(text, number, time, timeInherited)) this.findings.recognisedLines++;
    else if (text.trim() !== '') this.findings.unrecognisedLines++;
  }

  /** Reads a part of a long line, which is counted with its last part. */
  readPart(text: string, number: number, time: number | null): void {
    this.dispatch(text, number, time, true);
  }

  private dispatch(text: string, number: number, time: number | null, inherited: boolean): boolean {
    const { line, finder } = this;
    const { readNextLine } = line;
    line.ordinal++;
    line.number = number;
    line.text = text;
    line.time = time;
    line.timeInherited = inherited;
    line.readNextLine = null;
    let isRecognised = readNextLine?.() ?? false;
    let from: number | null = 0;
    for (let failures = 0; from !== null && failures < FAILED_ATTEMPTS;) {
      const at = finder.find(text, from);
      if (at < 0) break;
      line.resumeAt = null;
      if (finder.found?.value(text, at) === true) {
        isRecognised = true;
        from = line.resumeAt;
      } else {
        failures++;
        from = at + 1;
      }
    }
    return isRecognised;
  }
}
