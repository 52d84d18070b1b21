import { LIMITS } from '../limits';

const PAGE_BYTES = 262_144;
const PAGES = Math.floor(LIMITS.quotedBytes / PAGE_BYTES);
const LINE_FEED = 10;
const NOT_ASCII = /[\x80-\xff]/;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function shortened(text: string): string {
  const limit = LIMITS.quotedCharacters;
  return text.length > limit ? `${text.slice(0, limit - 1)}…` : text;
}

/** The texts of lines, as bytes outside the JavaScript heap. When it is full, new texts replace the oldest. */
export class QuoteRing {
  private readonly pages: Uint8Array[] = [];
  /** The position of the next text. It keeps growing, while the pages are reused. */
  private end = 0;

  /** Whether the next text may replace an old one. */
  get isFull(): boolean {
    return this.end >= (PAGES - 1) * PAGE_BYTES;
  }

  add(line: string): number {
    const text = shortened(line);
    const room = PAGE_BYTES - (this.end % PAGE_BYTES);
    if (room <= 3 * text.length) this.end += room;
    const position = this.end;
    const page = (this.pages[pageOf(position) % PAGES] ??= new Uint8Array(PAGE_BYTES));
    const start = position % PAGE_BYTES;
    const { written } = encoder.encodeInto(text, page.subarray(start));
    page[start + written] = LINE_FEED;
    this.end += written + 1;
    return position;
  }

  /** Null if the text has been replaced. */
  get(position: number): string | null {
    const page = this.pages[pageOf(position) % PAGES];
    if (page === undefined || pageOf(this.end) - pageOf(position) >= PAGES) return null;
    const start = position % PAGE_BYTES;
    return textOf(page.subarray(start, page.indexOf(LINE_FEED, start)));
  }
}

/** Chromium keeps each result of a TextDecoder outside the heap until a full collection, so ASCII does without one. */
function textOf(bytes: Uint8Array): string {
  const text = Reflect.apply(String.fromCharCode, null, bytes) as string;
  return NOT_ASCII.test(text) ? decoder.decode(bytes) : text;
}

function pageOf(position: number): number {
  return Math.floor(position / PAGE_BYTES);
}
