import { dsvFormat } from 'd3';
import { LIMITS } from '../limits';
import { lastTimeIn, timeOfField } from '../text/time';
import { TEXT_FIELDS, TIME_FIELDS } from './fields';

/** A quoted reply, a container's name, a host's name or a file name from grep. */
const PREFIX = /^\s*(?:> ?)*(?:[\w.-]+ +\| |[\w./-]+: ?)?/;
const HEADER_CHARACTERS = /[^[\]{}()=\n]*/y;
/** A plain log line, which the comma before its milliseconds would split into cells. */
const PLAIN_LOG_LINE = /^[^"]{0,200}?\d:\d\d,\d{3}(?:\]| +[A-Z]{4,5} )/;
const SPREADSHEET_TIME = /^[\d ./-]{0,12}\d:\d\d[\d:.,]{0,10}(?: [AP]M)?$/;
/** This many lines in a row that are not rows end the table. */
const STRAY_LINES = 5;
/** A larger table is put in order in blocks, and sorting by time does the rest. */
const BLOCK_CHARACTERS = 500_000;

const TAB = 9;
const CLOSING_PARENTHESIS = 41;
const OPENING_BRACKET = 91;

type Emit = (text: string, lineNumber: number, time: number | null) => void;

interface Columns {
  readonly prefix: string;
  readonly separator: string;
  readonly count: number;
  readonly text: number;
  /** -1 if there is none. */
  readonly time: number;
}

interface Row {
  readonly text: string;
  readonly lineNumber: number;
  readonly time: number | null;
}

/** A quick test that rules out nearly every log line. */
export function mayBeCsvHeader(text: string, start: number, end: number): boolean {
  if (end - start < 7) return false;
  const last = text.charCodeAt(end - 1);
  const first = text.charCodeAt(start);
  if (first === OPENING_BRACKET || first === TAB || last === CLOSING_PARENTHESIS) return false;
  HEADER_CHARACTERS.lastIndex = start;
  HEADER_CHARACTERS.test(text);
  return HEADER_CHARACTERS.lastIndex >= end && /message|msg|log|_raw/i.test(text.slice(start, end));
}

/** The export of a log search. It emits the text of its rows, the oldest first. */
export class CsvTable {
  private rows: Row[] = [];
  private characters = 0;
  /** The lines since the last row. They belong to the table only if another row follows. */
  private strays: Row[] = [];
  /** The lines of a row whose quoted cell has not ended yet. */
  private open: Row[] = [];
  private openCharacters = 0;
  private firstTime: number | null = null;

  private constructor(
    private readonly columns: Columns,
    private readonly emit: Emit,
  ) {}

  static withHeader(line: string, emit: Emit): CsvTable | null {
    const [prefix = ''] = PREFIX.exec(line) ?? [];
    const [separator = ','] = /[,;\t]/.exec(line.slice(prefix.length)) ?? [];
    const [cells = []] = rowsOf(line.slice(prefix.length), separator);
    const names = cells.map((cell) => cell.trim().toLowerCase());
    const columnOf = (fields: readonly string[]) =>
      fields.map((field) => names.indexOf(field)).find((index) => index >= 0) ?? -1;
    const text = columnOf(TEXT_FIELDS);
    const time = columnOf(TIME_FIELDS);
    if (text < 0 || (time < 0 && names.some((name) => name.includes(' ')))) return null;
    return new CsvTable({ prefix, separator, count: names.length, text, time }, emit);
  }

  /** Takes the next line, and returns whether the table may go on. */
  push(line: string, lineNumber: number): boolean {
    const { prefix, separator } = this.columns;
    const text = line.startsWith(prefix) ? line.slice(prefix.length) : line;
    const plain = { text, lineNumber, time: null };
    const cells = cellsIfClosed(text, separator);
    const isOpen = cells === null;
    const row = isOpen ? null : this.rowOf(text, cells, lineNumber);
    // A whole row with a time shows that the row before it was cut off.
    if (this.open.length > 0 && (row?.time ?? null) !== null) this.closeRow();
    if (this.open.length > 0 || isOpen) this.continueRow(plain);
    else if (row === null) this.strays.push(plain);
    else this.add(row);
    return this.strays.length < STRAY_LINES;
  }

  end(): void {
    if (this.open.length > 0) this.closeRow();
    this.flush();
    for (const { text, lineNumber } of this.strays) this.emit(text, lineNumber, null);
  }

  private continueRow(line: Row): void {
    const closes =
      this.open.length > 0 && cellsIfClosed(`"${line.text}`, this.columns.separator) !== null;
    this.open.push(line);
    this.openCharacters += line.text.length + 1;
    if (closes || this.openCharacters > LIMITS.lineCharacters) this.closeRow();
  }

  private closeRow(): void {
    const lines = this.open;
    this.open = [];
    this.openCharacters = 0;
    const text = lines.map((line) => line.text).join('\n');
    const [cells = []] = rowsOf(text, this.columns.separator);
    const row = this.rowOf(text, cells, lines[0]?.lineNumber ?? 0);
    if (row === null) this.strays = this.strays.concat(lines);
    else this.add(row);
  }

  private rowOf(line: string, cells: readonly string[], lineNumber: number): Row | null {
    const { columns } = this;
    if (cells.length !== columns.count) return null;
    if (columns.separator === ',' && PLAIN_LOG_LINE.test(line)) return null;
    const text = cells[columns.text] ?? '';
    const timeCell = columns.time < 0 ? '' : (cells[columns.time] ?? '');
    const time = timeOfField(timeCell);
    // A spreadsheet may have rewritten the time in a form that is not understood.
    if (time === null && timeCell !== '' && !SPREADSHEET_TIME.test(timeCell)) return null;
    // Without a time, the commas in a plain line's list of brokers can look like separators.
    const isProse = (cell: string, index: number) => index !== columns.text && /\s/.test(cell);
    if (timeCell === '' && !line.includes('"') && cells.some(isProse)) return null;
    return { text, lineNumber, time };
  }

  private add(row: Row): void {
    const last = this.rows.at(-1);
    // Rows with equal times stay in one block, because only their position orders them.
    const limit = last?.time === row.time ? 20 * BLOCK_CHARACTERS : BLOCK_CHARACTERS;
    if (this.characters > limit) this.flush();
    for (const stray of this.strays.splice(0)) this.rows.push(stray);
    this.rows.push(row);
    this.characters += row.text.length + 50;
    this.firstTime ??= timeOfRow(row);
  }

  private flush(): void {
    const { rows, firstTime } = this;
    const last = rows.findLast((row) => timeOfRow(row) !== null);
    if (last && (firstTime ?? 0) > (timeOfRow(last) ?? 0)) rows.reverse();
    for (const { text, lineNumber, time } of rows) this.emit(text, lineNumber, time);
    this.rows = [];
    this.characters = 0;
  }
}

function timeOfRow({ text, time }: Row): number | null {
  return lastTimeIn(text) ?? time;
}

function rowsOf(text: string, separator: string): string[][] {
  // People type a space after a separator, but a quote opens a cell only directly after one.
  return dsvFormat(separator).parseRows(text.replaceAll(/([,;\t]) (?="[^"])/g, '$1'));
}

/** Null if the line ends inside a quoted cell, so that a further line belongs to the same row. */
function cellsIfClosed(line: string, separator: string): string[] | null {
  const [cells = [], next] = rowsOf(`${line}\nnext`, separator);
  return next === undefined ? null : cells;
}
