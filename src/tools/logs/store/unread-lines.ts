import type { Damage, DamagedLines, ShownLine } from '../evidence';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { shortened } from './quotes';

/** What follows a secret's name, a setting's name or a URL's scheme may be a password. */
const BEFORE_VALUE =
  /(?:passw|pwd|secret|token|credential|jaas|authorization|key)[\w.-]{0,40}["']?\s?[=: ]|^[\s>#"'-]*(?:export )?[\w.-]{1,200}["']?\s*(?:=|: )|[a-z][._][a-z]{1,40} ?=|:\/\/(?=\S{1,200}@)|(?<![\w+/])(?=[\w+/]{60})/i;
const COMMAND = /(?:^|[$#%>] )date(?:$|;| [-+'"])|kafka-topics.*--describe/;
const PREAMBLE_LINES = 6;

/** The lines that were not understood, as far as they are kept for display. */
export class UnreadLines {
  readonly sample: ShownLine[] = [];
  readonly damaged = new Map<Damage, DamagedLines>();
  private room = 0;
  private preambleFrom = 0;
  private file = '';

  beginFile(name: string): void {
    this.file = name;
    this.preambleFrom = this.sample.length;
    this.room = Math.min(LIMITS.shownLinesPerFile, LIMITS.shownLines - this.sample.length);
  }

  get hasRoom(): boolean {
    return this.room > 0;
  }

  add(text: string, line: number): void {
    if (this.room-- > 0) this.sample.push(this.shown(text, line));
  }

  /** Removes the date and the commands above an output from the sample, and returns how many lines that was. */
  withdrawPreamble(dateLine: string | null): number {
    const above = this.sample.splice(
      Math.max(this.preambleFrom, this.sample.length - PREAMBLE_LINES),
    );
    const kept = above.filter(({ text }) => text !== dateLine?.trim() && !COMMAND.test(text));
    this.preambleFrom = this.sample.push(...kept);
    this.room += above.length - kept.length;
    return above.length - kept.length;
  }

  report(damage: Damage, text: string, line: number): void {
    // One notice for a line is enough.
    const isReported = ({ first }: DamagedLines) => first.line === line && first.file === this.file;
    if (damage === 'mayBeCut' && [...this.damaged.values()].some(isReported)) return;
    const { count = 0, first = this.shown(text, line) } = this.damaged.get(damage) ?? {};
    this.damaged.set(damage, { damage, count: count + 1, first });
  }

  private shown(whole: string, line: number): ShownLine {
    const text = shortened(whole).trim();
    const start = /^(?:Topic|Subject):/.exec(text)?.[0].length ?? 0;
    const match = BEFORE_VALUE.exec(text.slice(start));
    const kept = match === null ? text : `${text.slice(0, start + match.index + match[0].length)}…`;
    return { file: this.file, line, text: detach(kept) };
  }
}
