import { LIMITS } from '../limits';
import type { Scanner } from './scanner';

const TOOL_JSON = /"originating_broker"|"isrs":|"isFuture":/;

/** Turns chunks of text into blocks of whole lines, and never holds more of a line than the limit. */
export class LineBuffer {
  private rest = '';
  private longLine: 'skipped' | 'inParts' | null = null;
  private endsLinesWithCr: boolean | null = null;

  constructor(
    private readonly scanner: Scanner,
    private readonly onLongLine: () => void,
  ) {}

  push(chunk: string): void {
    if (this.scanner.isAbandoned) return;
    const text = this.withLineFeeds(chunk);
    const first = text.indexOf('\n') + 1;
    if (first === 0) {
      this.extend(text);
      return;
    }
    const last = text.lastIndexOf('\n') + 1;
    this.endLine(text.slice(0, first));
    this.scanner.scan(text, first, last);
    this.extend(text.slice(last));
  }

  /** If the input broke off, its last line is dropped, because a number or a list in it may be incomplete. */
  end(isComplete: boolean): void {
    if (this.scanner.isAbandoned) this.rest = '';
    const hasFinalLineFeed = !isComplete || this.rest === '';
    if (isComplete && (this.rest !== '' || this.longLine !== null)) this.endLine('\n');
    this.scanner.end(hasFinalLineFeed);
  }

  private withLineFeeds(chunk: string): string {
    if (this.endsLinesWithCr === null && /\n|\r[^\r]/.test(chunk)) {
      this.endsLinesWithCr = !chunk.includes('\n');
    }
    return this.endsLinesWithCr === true ? chunk.replace(/\r\n?/g, '\n') : chunk;
  }

  private extend(text: string): void {
    if (this.longLine === 'skipped') return;
    this.rest += text;
    if (this.rest.length <= LIMITS.lineCharacters) return;
    // kcat and kafka-log-dirs print a whole cluster on one line, which can be read in parts that end after an object.
    const end = TOOL_JSON.test(this.rest) ? this.rest.lastIndexOf('},') + 2 : 0;
    if (end > this.rest.length / 2) {
      this.longLine = 'inParts';
      this.scanner.scanPartOfLine(this.rest.slice(0, end));
      this.rest = this.rest.slice(end);
    } else {
      this.longLine = 'skipped';
      this.rest = '';
      this.onLongLine();
    }
  }

  private endLine(ending: string): void {
    const line = this.rest + ending;
    if (this.longLine === 'skipped') this.scanner.skipLine();
    else this.scanner.scan(line, 0, line.length);
    this.rest = '';
    this.longLine = null;
  }
}
