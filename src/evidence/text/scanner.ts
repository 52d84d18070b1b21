import type { Findings } from '../store/findings';
import { hasColours, withoutColours } from '../wrappers/colours';
import { CsvTable, mayBeCsvHeader } from '../wrappers/csv';
import { unwrapJson } from '../wrappers/json-line';
import { LineDispatcher } from './dispatcher';
import { lastTimeIn } from './time';

const CR = 13;
const SPACE = 32;

/**
 * Goes through one file's lines, and unwraps and dispatches those that have a keyword. The others are only counted:
 * their time is looked up when a later line has none of its own.
 */
export class Scanner {
  private readonly dispatcher: LineDispatcher;
  private lineNumber = 0;
  private csv: CsvTable | null = null;
  private lastTime: number | null = null;
  /** The lines that were passed over since `lastTime` was set. */
  private passed = '';

  constructor(findings: Findings, name: string) {
    this.dispatcher = new LineDispatcher(findings, name);
  }

  /** `from` and `to` enclose whole lines, with their line feeds. */
  scan(chunk: string, from: number, to: number): void {
    if (!hasColours(chunk)) this.scanPlain(chunk, from, to);
    else {
      const lines = withoutColours(chunk.slice(from, to));
      this.scanPlain(lines, 0, lines.length);
    }
  }

  scanPartOfLine(text: string): void {
    this.endCsv();
    this.dispatcher.readPart(text, this.lineNumber + 1, this.lastTime);
  }

  skipLine(): void {
    this.lineNumber++;
    this.dispatcher.pass(false);
  }

  end(): void {
    this.endCsv();
  }

  private scanPlain(text: string, from: number, to: number): void {
    const { dispatcher } = this;
    let keywordAt = -1;
    let passedFrom = from;
    for (let start = from, next: number; start < to; start = next) {
      next = text.indexOf('\n', start) + 1;
      let end = next - 1;
      while (end > start && text.charCodeAt(end - 1) === CR) end--;
      this.lineNumber++;
      const wantsLine = this.csv !== null || dispatcher.wantsNextLine;
      if (keywordAt < start && !wantsLine) keywordAt = dispatcher.nextKeyword(text, start);
      const mayBeHeader = mayBeCsvHeader(text, start, end);
      if (wantsLine || keywordAt < end || mayBeHeader) {
        this.passed = passedFrom < start ? text.slice(passedFrom, start) : '';
        const line = text.slice(start, end);
        if (mayBeHeader || this.csv !== null || line.includes('{'))
          this.readWrapped(line, mayBeHeader);
        else this.readPlain(line, this.lineNumber, null, keywordAt < end ? keywordAt - start : -1);
        passedFrom = next;
      } else dispatcher.pass(isBlank(text, start, end));
    }
    this.passed = text.slice(passedFrom, to);
    this.inheritedTime();
  }

  private readWrapped(text: string, mayBeHeader: boolean): void {
    const table = mayBeHeader ? CsvTable.withHeader(text, this.read) : null;
    if (table !== null) {
      this.endCsv();
      this.inheritedTime();
      this.csv = table;
      this.dispatcher.pass(false);
    } else if (this.csv === null) this.read(text, this.lineNumber, null);
    else if (!this.csv.push(text, this.lineNumber)) this.endCsv();
  }

  private endCsv(): void {
    this.csv?.end();
    this.csv = null;
  }

  /** `wrapperTime` is the time of the JSON object or CSV row around the text. */
  private readonly read = (text: string, number: number, wrapperTime: number | null): void => {
    const json = unwrapJson(text);
    if (json !== null) this.read(json.text, number, json.time ?? wrapperTime);
    else if (text.includes('\n')) {
      for (const [index, line] of text.trimEnd().split(/\r?\n/).entries()) {
        this.read(line, number, index === 0 ? wrapperTime : null);
      }
    } else this.readPlain(text, number, wrapperTime, -1);
  };

  private readPlain(text: string, number: number, wrapperTime: number | null, keywordAt: number) {
    const ownTime = lastTimeIn(text) ?? wrapperTime;
    this.lastTime = ownTime ?? this.inheritedTime();
    this.passed = '';
    this.dispatcher.read(text, number, this.lastTime, ownTime === null, keywordAt);
  }

  private inheritedTime(): number | null {
    const { passed } = this;
    this.passed = '';
    if (!/:\d\d:|"time/.test(passed) && !passed.includes('timestamp"')) return this.lastTime;
    for (let end = passed.length - 1; end > 0;) {
      const start = passed.lastIndexOf('\n', end - 1) + 1;
      const time = timeOfWrapped(passed.slice(start, end));
      if (time !== null) return (this.lastTime = time);
      end = start - 1;
    }
    return this.lastTime;
  }
}

function timeOfWrapped(text: string): number | null {
  const json = unwrapJson(text);
  return json === null ? lastTimeIn(text) : (timeOfWrapped(json.text) ?? json.time);
}

function isBlank(text: string, start: number, end: number): boolean {
  for (let at = end - 1; at >= start; at--) if (text.charCodeAt(at) > SPACE) return false;
  return true;
}
