import type { Findings } from '../store/findings';
import { nextAlarm } from '../store/known-lines';
import { hasColours, withoutColours } from '../wrappers/colours';
import { CsvTable, mayBeCsvHeader } from '../wrappers/csv';
import { mayHaveEscapes, withoutEntities, withoutEscapes } from '../wrappers/escapes';
import { unwrapJson } from '../wrappers/json-line';
import { CharCodes } from './char-codes';
import { LineDispatcher } from './dispatcher';
import { IndentedLines } from './indented-lines';
import { LineEnds, LINES_EXAMINED } from './line-ends';
import { LogClock } from './log-clock';
import { lastTimeIn } from './time';

const TAB = 9;
const CR = 13;
const SPACE = 32;
const QUOTE_MARK = 62;
const EXCEPTION = /Caused by: |[\w.$]{1,200}(?:Exception|Error)\b/y;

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
  private datedBy = '';
  private readonly lineEnds: LineEnds;
  private readonly clock: LogClock;
  private readonly indented = new IndentedLines();
  private readonly codes = new CharCodes();
  private mayHaveEscapes = false;
  /** A line that is indented by a tab would continue a log line. */
  private isInLogEntry = false;

  constructor(
    private readonly findings: Findings,
    name: string,
  ) {
    this.dispatcher = new LineDispatcher(findings, name);
    this.clock = new LogClock(findings);
    this.lineEnds = new LineEnds(findings.unread);
  }

  /** The rest of the file need not be scanned. */
  get isAbandoned(): boolean {
    return this.findings.isFileAbandoned;
  }

  /** `from` and `to` enclose whole lines, with their line feeds. */
  scan(chunk: string, from: number, to: number): void {
    if (this.indented.isDone) this.scanJoined(chunk, from, to);
    else this.scanJoined(this.indented.push(chunk.slice(from, to)));
  }

  private scanJoined(chunk: string, from = 0, to = chunk.length): void {
    let text = chunk.slice(from, to);
    const isPlain = !hasColours(text) && !text.includes('&');
    if (!isPlain) text = withoutEntities(withoutColours(text));
    this.mayHaveEscapes = mayHaveEscapes(text);
    this.findings.settings.configurations.push(text);
    if (isPlain) this.scanPlain(chunk, from, to);
    else this.scanPlain(text, 0, text.length);
  }

  scanPartOfLine(text: string): void {
    this.scanJoined(this.indented.release());
    this.endCsv();
    this.dispatcher.readPart(text, this.lineNumber + 1, this.lastTime);
  }

  skipLine(): void {
    this.scanJoined(this.indented.release());
    this.lineNumber++;
    this.dispatcher.pass();
  }

  end(hasFinalLineFeed: boolean): void {
    this.scanJoined(this.indented.release());
    this.endCsv();
    if (this.isAbandoned) this.findings.outputs.abandonTopic();
    this.clock.end();
    this.dispatcher.end(hasFinalLineFeed, this.clock.hasStamp);
    this.lineEnds.end();
    this.findings.settings.endFile();
    this.findings.symptoms.endFile();
    this.findings.zones.endBlocks();
    this.findings.directories.endFile();
  }

  private scanPlain(text: string, from: number, to: number): void {
    const { dispatcher, clock } = this;
    const { unread, knownLines } = this.findings;
    const codes = this.codes.of(text);
    let keywordAt = -1;
    let alarmAt = -1;
    let braceAt = -1;
    let passedFrom = from;
    let passedTo = from;
    for (let start = from, next: number; start < to; start = next) {
      next = text.indexOf('\n', start) + 1;
      let end = next - 1;
      while (end > start && codes.getUint8(end - 1) === CR) end--;
      const number = ++this.lineNumber;
      if (number <= LINES_EXAMINED) this.lineEnds.add(text.slice(start, end), number);
      const wantsLine = this.csv !== null || dispatcher.wantsNextLine;
      if (keywordAt < start && !wantsLine) keywordAt = dispatcher.nextKeyword(text, codes, start);
      const mayBeHeader = mayBeCsvHeader(text, start, end);
      const isPassed = !wantsLine && keywordAt >= end && !mayBeHeader;
      // Stack traces and "KafkaConfig values" can be most of a log's lines.
      const continuesEntry =
        this.isInLogEntry &&
        codes.getUint8(start) === TAB &&
        isLowerCase(codes.getUint8(start + 1));
      const stamp = continuesEntry ? null : clock.stampOf(text, codes, start, number, isPassed);
      if (!isPassed) {
        this.passed = passedFrom < passedTo ? text.slice(passedFrom, passedTo) : '';
        const line = text.slice(start, end);
        if (braceAt < start) braceAt = text.indexOf('{', start) >>> 0;
        if (mayBeHeader || this.csv !== null || braceAt < end || this.mayHaveEscapes)
          this.readWrapped(line, mayBeHeader);
        else {
          const time = stamp?.lastTime
            ? (lastTimeIn(line, stamp.end - start) ?? stamp.lastTime)
            : lastTimeIn(line);
          this.readPlain(line, number, time, keywordAt < end ? keywordAt - start : -1);
        }
        passedFrom = next;
      } else if (!isBlank(codes, start, end)) {
        if (alarmAt < start) alarmAt = nextAlarm(text, start);
        const isAsked = alarmAt < end || knownLines.isNearTop;
        if (!isAsked || !dispatcher.passKnown(text.slice(start, end), number)) {
          dispatcher.pass();
          if (unread.hasRoom) unread.add(text.slice(start, end), number);
        }
      }
      if (continuesEntry) continue;
      if (stamp !== null) clock.addRoutine();
      else {
        const line = text.slice(start, end);
        clock.addOther(line, number);
        if (isPassed) dispatcher.examine(line, number);
      }
      this.isInLogEntry =
        (stamp !== null || (this.isInLogEntry && isException(text, start))) &&
        codes.getUint8(start) !== TAB;
      passedTo = next;
    }
    this.passed = text.slice(passedFrom, passedTo);
    this.inheritedTime();
  }

  private readWrapped(text: string, mayBeHeader: boolean): void {
    const table = mayBeHeader ? CsvTable.withHeader(text, this.read) : null;
    if (table !== null) {
      this.endCsv();
      this.inheritedTime();
      this.csv = table;
      this.dispatcher.pass();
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
    } else if (this.mayHaveEscapes && mayHaveEscapes(text)) {
      for (const line of withoutEscapes(text).split('\n'))
        this.readPlain(line, number, lastTimeIn(line) ?? wrapperTime, -1);
    } else this.readPlain(text, number, lastTimeIn(text) ?? wrapperTime, -1);
  };

  private readPlain(text: string, number: number, ownTime: number | null, keywordAt: number) {
    this.lastTime = ownTime ?? this.inheritedTime();
    this.passed = '';
    if (ownTime !== null) this.datedBy = text;
    this.dispatcher.read(
      text,
      number,
      this.lastTime,
      ownTime === null ? this.datedBy : null,
      keywordAt,
    );
  }

  private inheritedTime(): number | null {
    const { passed } = this;
    this.passed = '';
    if (!/:\d\d:|"time/.test(passed) && !passed.includes('timestamp"')) return this.lastTime;
    for (let end = passed.length - 1; end > 0;) {
      const start = passed.lastIndexOf('\n', end - 1) + 1;
      const time = timeOfWrapped(passed.slice(start, end));
      if (time !== null) {
        this.datedBy = passed.slice(start, end);
        return (this.lastTime = time);
      }
      end = start - 1;
    }
    return this.lastTime;
  }
}

function timeOfWrapped(text: string): number | null {
  const json = unwrapJson(text);
  return json === null ? lastTimeIn(text) : (timeOfWrapped(json.text) ?? json.time);
}

function isLowerCase(code: number): boolean {
  return code >= 97 && code <= 122;
}

function isException(text: string, start: number): boolean {
  EXCEPTION.lastIndex = start;
  return EXCEPTION.test(text);
}

function isBlank(codes: DataView, start: number, end: number): boolean {
  for (let at = end - 1; at >= start; at--) {
    const code = codes.getUint8(at);
    if (code > SPACE && code !== QUOTE_MARK) return false;
  }
  return true;
}
