import { LIMITS } from '../limits';
import { detach } from '../text/detach';

/** Until their page is joined, lines keep the chunks that they were taken from in memory. */
const PAGE_LINES = 64;
/** More than the characters of any page. */
const PAGE_SPAN = 2 ** 17;
const LENGTHS = LIMITS.quotedCharacters + 1;

const utf8 = new TextEncoder();

export function shortened(text: string): string {
  const limit = LIMITS.quotedCharacters;
  return text.length > limit ? `${text.slice(0, limit - 1)}…` : text;
}

/** The texts of lines, joined into pages. When it is full, new pages replace the oldest. */
export class QuoteRing {
  /** A page of ASCII is kept as bytes. On the heap, replaced pages would pile up to several times the limit. */
  private readonly pages = new Map<number, Uint8Array | string>();
  /** The bytes of the page that was replaced last. */
  private spare: ArrayBufferLike | null = null;
  private characters = 0;
  private open: string[] = [];
  private openCharacters = 0;
  private openPage = 0;

  /** Whether the next text may replace an old one. */
  get isFull(): boolean {
    return this.characters + PAGE_SPAN >= LIMITS.quotedText;
  }

  /** Returns the text's page, start and length in one number. */
  add(line: string): number {
    const text = shortened(line);
    const position = this.openPage * PAGE_SPAN + this.openCharacters;
    this.openCharacters += text.length;
    if (this.open.push(text) === PAGE_LINES) this.endPage();
    return position * LENGTHS + text.length;
  }

  /** Null if the text has been replaced. */
  get(place: number): string | null {
    const position = Math.floor(place / LENGTHS);
    const number = Math.floor(position / PAGE_SPAN);
    if (number === this.openPage) this.endPage();
    const page = this.pages.get(number);
    if (page === undefined) return null;
    const start = position - number * PAGE_SPAN;
    const end = start + place - position * LENGTHS;
    if (typeof page === 'string') return page.slice(start, end);
    // Chromium keeps each result of a TextDecoder outside the heap until a full collection.
    return Reflect.apply(String.fromCharCode, null, page.subarray(start, end)) as string;
  }

  private endPage(): void {
    const { pages } = this;
    pages.set(this.openPage++, this.packed(this.open.join('')));
    this.characters += this.openCharacters;
    this.open = [];
    this.openCharacters = 0;
    while (this.characters > LIMITS.quotedText) {
      const number = this.openPage - pages.size;
      const oldest = pages.get(number) ?? '';
      this.characters -= oldest.length;
      if (typeof oldest !== 'string') this.spare = oldest.buffer;
      pages.delete(number);
    }
  }

  private packed(text: string): Uint8Array | string {
    const { length } = text;
    const room = this.spare?.byteLength ?? 0;
    const fits = room >= length && room <= 1.5 * length;
    const buffer = (fits ? this.spare : null) ?? new ArrayBuffer(Math.ceil(1.1 * length));
    this.spare = null;
    const bytes = new Uint8Array(buffer, 0, length);
    return utf8.encodeInto(text, bytes).read === length ? bytes : detach(text);
  }
}
