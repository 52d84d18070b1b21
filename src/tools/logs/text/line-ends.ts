import type { UnreadLines } from '../store/unread-lines';
import { hasDefaultLayout, hasMessage, splitsMessage } from './damage';
import { isToolLine, unquoted } from './wrapped-rows';

/** Wrapping and truncation affect a whole text, so its first lines show them. */
export const LINES_EXAMINED = 2000;
/** No window is wider. */
const WIDEST = 400;
/** A log line that ends before its message. */
const ONLY_PREFIX = /\d,\d{3}\]?(?: [A-Z]{4,5} \[[^\]]*\]| [A-Z]{4,5})\s*$/;

interface Numbered {
  readonly text: string;
  readonly number: number;
}

/** Finds wrapping and truncation that hide a message, which no reader can report because none gets the line. */
export class LineEnds {
  private previous = '';
  private last: Numbered = { text: '', number: 0 };
  private longest: Numbered[] = [];

  constructor(private readonly unread: UnreadLines) {}

  add(text: string, number: number): void {
    const { previous } = this;
    this.previous = text;
    if (text.trim() !== '') this.last = { text, number };
    if (
      !previous.endsWith(')') &&
      !isToolLine(previous) &&
      splitsMessage(previous, unquoted(text))
    ) {
      this.unread.report('wrapped', previous, number - 1);
    }
    const width = this.longest[0]?.text.length ?? 0;
    if (text.length > width) this.longest = [{ text, number }];
    else if (text.length === width) this.longest.push({ text, number });
  }

  end(): void {
    const { text, number } = this.last;
    if (number < LINES_EXAMINED && hidesMessage(text)) this.unread.report('cutOff', text, number);
    this.reportTruncation();
  }

  /** Lines that were cut at one width are the longest of their text. */
  private reportTruncation(): void {
    const cut = this.longest.find(({ text }) => text.length <= WIDEST && isUnfinished(text));
    if (cut === undefined) {
      const bare = this.longest.find(({ text }) => text.endsWith('headerKeys: []'));
      if (bare !== undefined) this.unread.report('mayBeCut', bare.text, bare.number);
      return;
    }
    const isCertain =
      this.longest.length > 1 ||
      (cut.number !== this.last.number && hidesMessage(cut.text)) ||
      /(?:\.\.\.|…)$/.test(cut.text);
    this.unread.report(isCertain ? 'truncated' : 'mayBeCut', cut.text, cut.number);
  }
}

/** A log line that breaks off before it says what it is about may have reported an outage. */
function hidesMessage(text: string): boolean {
  return /\d:\d\d:\d/.test(text) && isUnfinished(text) && !hasMessage(text) && !isToolLine(text);
}

function isUnfinished(text: string): boolean {
  if (ONLY_PREFIX.test(text.slice(-200))) return true;
  if (hasDefaultLayout(text) || /offset: \d+ CreateTime|NotEnoughReplicas.*…$/.test(text)) {
    if (!/[)\]}"]\s*$/.test(text)) return true;
  }
  const isPrinted = /\d:\d\d:\d|\{"|Metadata for/.test(text);
  return isPrinted && text.split(/[([{]/).length > text.split(/[)\]}]/).length;
}
