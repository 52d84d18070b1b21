import { readersOf } from '../forms/index';
import type { Line } from '../forms/line';
import type { LineReader } from '../forms/family';
import type { Findings } from '../store/findings';
import { KeywordFinder } from './keywords';

/** A reader may search the whole line, so a line that is full of keywords must not get an attempt for each. */
const FAILED_ATTEMPTS = 16;

/** Hands each unwrapped line of one file to the reader of its keyword, and counts the lines. */
export class LineDispatcher {
  private readonly finder: KeywordFinder<LineReader>;
  private readonly line: Line;
  private nextReader: LineReader | undefined;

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
    this.nextReader = this.finder.found?.value;
    return at < 0 ? text.length : at;
  }

  /** Counts a line that has no keyword. */
  pass(isBlank: boolean): void {
    this.line.ordinal++;
    if (!isBlank) this.findings.unrecognisedLines++;
  }

  /** `keywordAt` is where `nextKeyword` found one in this text, which saves searching again, or -1. */
  read(text: string, number: number, time: number | null, inherited: boolean, keywordAt: number) {
    this.moveTo(text, number, time, inherited);
    if (this.dispatch(keywordAt)) this.findings.recognisedLines++;
    else if (text.trim() !== '') this.findings.unrecognisedLines++;
  }

  /** Reads a part of a long line, which is counted with its last part. */
  readPart(text: string, number: number, time: number | null): void {
    this.moveTo(text, number, time, true);
    this.dispatch(-1);
  }

  private moveTo(text: string, number: number, time: number | null, inherited: boolean): void {
    const { line } = this;
    line.ordinal++;
    line.number = number;
    line.text = text;
    line.time = time;
    line.timeInherited = inherited;
  }

  private dispatch(keywordAt: number): boolean {
    const { line, finder } = this;
    const { text, readNextLine } = line;
    line.readNextLine = null;
    let isRecognised = readNextLine?.() ?? false;
    let at = keywordAt < 0 ? finder.find(text, 0) : keywordAt;
    let reader = keywordAt < 0 ? finder.found?.value : this.nextReader;
    for (let failures = 0; at >= 0 && failures < FAILED_ATTEMPTS; reader = finder.found?.value) {
      line.resumeAt = null;
      if (reader?.(text, at) === true) {
        isRecognised = true;
        at = this.nextOnLine();
      } else {
        failures++;
        at = finder.find(text, at + 1);
      }
    }
    return isRecognised;
  }

  private nextOnLine(): number {
    const { text, resumeAt } = this.line;
    return resumeAt === null ? -1 : this.finder.find(text, resumeAt);
  }
}
