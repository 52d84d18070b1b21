import { LIMITS } from '../limits';

/** Until their page is joined, lines keep the chunks that they were taken from in memory. */
const PAGE_LINES = 64;
/** More than the characters of any page. */
const PAGE_SPAN = 2 ** 17;

export function shortened(text: string): string {
  const limit = LIMITS.quotedCharacters;
  return text.length > limit ? `${text.slice(0, limit - 1)}…` : text;
}

/** The texts of lines, joined into pages. When it is full, new pages replace the oldest. */
export class QuoteRing {
  private readonly pages = new Map<number, string>();
  private characters = 0;
  private open: string[] = [];
  private openCharacters = 0;
  private openPage = 0;

  /** Whether the next text may replace an old one. */
  get isFull(): boolean {
    return this.characters + PAGE_SPAN >= LIMITS.quotedText;
  }

  /** Returns the text's position. */
  add(line: string): number {
    const text = shortened(line);
    const position = this.openPage * PAGE_SPAN + this.openCharacters;
    this.openCharacters += text.length + 1;
    if (this.open.push(text) === PAGE_LINES) this.endPage();
    return position;
  }

  /** Null if the text has been replaced. */
  get(position: number): string | null {
    const number = Math.floor(position / PAGE_SPAN);
    if (number === this.openPage) this.endPage();
    const page = this.pages.get(number);
    const start = position - number * PAGE_SPAN;
    return page?.slice(start, page.indexOf('\n', start)) ?? null;
  }

  private endPage(): void {
    const { pages } = this;
    this.open.push('');
    pages.set(this.openPage++, this.open.join('\n'));
    this.characters += this.openCharacters;
    this.open = [];
    this.openCharacters = 0;
    while (this.characters > LIMITS.quotedText) {
      const oldest = this.openPage - pages.size;
      this.characters -= pages.get(oldest)?.length ?? 0;
      pages.delete(oldest);
    }
  }
}
