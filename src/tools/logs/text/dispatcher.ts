import { readersOf } from '../forms/index';
import type { Line } from '../forms/line';
import type { LineReader } from '../forms/family';
import type { Findings } from '../store/findings';
import { nextAlarm } from '../store/known-lines';
import {
  continuesNumber,
  damageOf,
  endsInNumber,
  hasDefaultLayout,
  isRow,
  isStump,
  isTailOfRow,
} from './damage';
import { KeywordFinder } from './keywords';
import { ShellCommands } from './shell-commands';
import { UnknownLines } from './unknown-lines';
import { hasFullIsr, isToolLine, joined, unquoted } from './wrapped-rows';

/** A reader may search the whole line, so a line that is full of keywords must not get an attempt for each. */
const FAILED_ATTEMPTS = 16;
const EXAMINED_CHARACTERS = 2000;
const TOOL_FAILURE = /Error while executing|^[\s>]*(?:\^[CZ]|Killed|Terminated|command terminated)/;
/** Kafka leaves some of its logs empty. Any other empty file may be that of a tool that failed. */
const MAY_BE_EMPTY = /(?:\.(?:log|err)\b|kafkaServer\.out)[^/\\]*$|(?:^|[/\\])\.\w+$/;
const CLOSING_PARENTHESIS = 41;
const BLANK = /^[\s>]*$/;

/** Hands each unwrapped line of one file to the reader of its keyword, and counts the lines. */
export class LineDispatcher {
  private readonly commands: ShellCommands;
  private readonly unknown: UnknownLines;
  private readonly finder: KeywordFinder<LineReader>;
  private readonly line: Line;
  private nextReader: LineReader | undefined;
  /** What `line` is while it waits for the next line, which may continue it. */
  private held: 'toolLine' | 'message' | null = null;
  private followsToolLine = false;
  private hasElrColumns = false;
  private headerLength = 0;
  private rowsBefore = 0;

  constructor(
    private readonly findings: Findings,
    private readonly name: string,
  ) {
    this.line = {
      file: findings.addFile(name),
      number: 0,
      ordinal: 0,
      text: '',
      time: null,
      timeInherited: false,
      datedBy: '',
      resumeAt: null,
      readNextLine: null,
    };
    this.unknown = new UnknownLines(findings, this.line.file);
    this.commands = new ShellCommands(findings.outputs, this.line.file, this.unknown);
    this.finder = new KeywordFinder(readersOf(findings, this.line, name));
  }

  get wantsNextLine(): boolean {
    return this.line.readNextLine !== null || this.held !== null;
  }

  /** The position of the next keyword, or the end of the text. */
  nextKeyword(text: string, codes: DataView, from: number): number {
    const at = this.finder.find(text, from, codes);
    this.nextReader = this.finder.found?.value;
    return at < 0 ? text.length : at;
  }

  /** Takes a line that was passed, and is no routine log line. */
  examine(text: string, number: number): void {
    this.commands.add(text, number);
    if (isTailOfRow(text)) this.findings.unread.report('cutOff', text, number);
  }

  /** Counts a line that has no keyword, if it has a known message. */
  passKnown(text: string, number: number): boolean {
    this.release();
    if (!this.findings.knownLines.add(text, this.name, number)) return false;
    this.line.ordinal++;
    this.findings.answeredLines++;
    return true;
  }

  /** Counts a line that has no keyword and is not blank. */
  pass(): void {
    this.release();
    this.line.ordinal++;
    this.findings.unrecognisedLines++;
  }

  /**
   * `datedBy` is the line above from which the time is inherited, or null. `keywordAt` is where `nextKeyword` found one
   * in this text, which saves searching again, or -1.
   */
  read(
    text: string,
    number: number,
    time: number | null,
    datedBy: string | null,
    keywordAt: number,
  ) {
    if (keywordAt < 0 && BLANK.test(text)) return;
    if (this.held !== null && this.continueHeld(text)) return;
    const followsToolLine = this.held === 'toolLine';
    this.release();
    this.followsToolLine = followsToolLine;
    this.moveTo(text, number, time, datedBy !== null);
    this.line.datedBy = datedBy ?? text;
    const isWhole = text.charCodeAt(text.length - 1) === CLOSING_PARENTHESIS;
    if (!isWhole && isToolLine(text)) this.held = 'toolLine';
    else if (!isWhole && endsInNumber(text)) this.held = 'message';
    else this.count(this.dispatch(keywordAt), false);
  }

  /** Without a final line feed, the text may have been cut off inside its last list. */
  end(hasFinalLineFeed: boolean, isLog: boolean): void {
    const { held, line, findings } = this;
    const isOpen =
      held === 'message'
        ? !hasDefaultLayout(line.text)
        : held !== null && hasFullIsr(line.text) === false;
    if (this.release() && isOpen && !hasFinalLineFeed)
      findings.unread.report('mayBeCut', line.text, line.number);
    this.unknown.end(isLog);
    if (line.ordinal === 0 && !MAY_BE_EMPTY.test(this.name))
      findings.outputs.later.add({
        kind: 'emptyFile',
        file: line.file,
        line: 1,
        affects: 'unlessNewer',
      });
    findings.outputs.endFile();
  }

  /** Returns whether the text was the rest of the held line. */
  private continueHeld(text: string): boolean {
    const { line, findings } = this;
    const whole = this.held === 'toolLine' ? joined(line.text, text) : null;
    if (whole !== null) {
      line.text = whole;
      findings.recognisedLines++;
      return true;
    }
    const isOpen =
      this.held === 'message' || (!isToolLine(text) && hasFullIsr(line.text) === false);
    if (isOpen && continuesNumber(unquoted(text))) {
      this.held = null;
      findings.unrecognisedLines++;
      findings.unread.add(line.text, line.number);
      findings.unread.report('wrapped', line.text, line.number);
    }
    return false;
  }

  /** Reads the held line, and returns whether it was recognised. */
  private release(): boolean {
    const { held, line } = this;
    if (held === null) return false;
    this.held = null;
    const isRecognised = this.dispatch(-1);
    this.count(isRecognised, held === 'toolLine');
    if (isRecognised && held === 'toolLine') this.checkColumns(line);
    if (
      isRecognised &&
      (held === 'message' ? hasDefaultLayout(line.text) : this.endsWithHeader(line.text))
    ) {
      // A broker's id that is cut off hides that broker's outage.
      const damage = /(?:callback for|down broker) [\d,]+$/.test(line.text) ? 'cutOff' : 'mayBeCut';
      this.findings.unread.report(damage, line.text, line.number);
    }
    return isRecognised;
  }

  /** Every row of an output has the same columns. */
  private checkColumns({ text, number }: Line): void {
    this.hasElrColumns &&= this.followsToolLine;
    if (text.includes('LastKnownElr:')) this.hasElrColumns = true;
    else if (this.hasElrColumns && text.includes('Isr:'))
      this.findings.unread.report('cutOff', text, number);
  }

  /** A row with a short ISR that is exactly as long as its header was probably cut at that width. */
  private endsWithHeader(text: string): boolean {
    if (text.includes('PartitionCount:')) this.headerLength = text.length;
    return text.length === this.headerLength && hasFullIsr(text) === false;
  }

  private count(isRecognised: boolean, isOfTool: boolean): void {
    const { findings } = this;
    const { knownLines } = findings;
    const isAsked =
      knownLines.isNearTop || (!isRecognised && nextAlarm(this.line.text, 0) < Infinity);
    const isKnown =
      isAsked && !isOfTool && knownLines.add(this.line.text, this.name, this.line.number);
    if (isRecognised) {
      // Only a line that says nothing about a partition can be a part of a command.
      if (findings.rows.count === this.rowsBefore)
        this.commands.addSetting(this.line.text, this.line.number);
      this.commands.end();
      findings.recognisedLines++;
      return;
    }
    const text = this.line.text.slice(0, EXAMINED_CHARACTERS);
    const damage =
      isTailOfRow(text) || (this.followsToolLine && isStump(text)) ? 'cutOff' : damageOf(text);
    if (isKnown) findings.answeredLines++;
    else {
      findings.unrecognisedLines++;
      findings.unread.add(text, this.line.number);
    }
    if (damage !== null) {
      findings.unread.report(damage, text, this.line.number);
      if (isRow(text)) findings.outputs.cutOffRow();
    } else if (this.followsToolLine && TOOL_FAILURE.test(text)) findings.hasToolError = true;
    else this.commands.add(text, this.line.number);
  }

  /** Reads a part of a long line, which is counted with its last part. */
  readPart(text: string, number: number, time: number | null): void {
    this.release();
    this.moveTo(text, number, time, true);
    this.dispatch(-1);
  }

  private moveTo(text: string, number: number, time: number | null, inherited: boolean): void {
    const { line } = this;
    this.rowsBefore = this.findings.rows.count;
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
    let unreadFrom = -1;
    for (let failures = 0; at >= 0 && failures < FAILED_ATTEMPTS; reader = finder.found?.value) {
      line.resumeAt = null;
      if (reader?.(text, at) === true) {
        isRecognised = true;
        unreadFrom = -1;
        at = this.nextOnLine();
      } else {
        failures++;
        if (unreadFrom < 0) unreadFrom = at;
        at = finder.find(text, at + 1);
      }
    }
    // A whole message can be followed by a damaged one on the same line.
    const damage =
      isRecognised && unreadFrom >= 0
        ? damageOf(text.slice(unreadFrom, unreadFrom + EXAMINED_CHARACTERS))
        : null;
    if (damage !== null) this.findings.unread.report(damage, text, line.number);
    return isRecognised;
  }

  private nextOnLine(): number {
    const { text, resumeAt } = this.line;
    return resumeAt === null ? -1 : this.finder.find(text, resumeAt);
  }
}
