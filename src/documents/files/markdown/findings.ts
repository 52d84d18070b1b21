import { InputError } from '#base/input/input-error';
import { oneLine } from '#base/i18n/user-text';
import { paragraph, series } from '#base/i18n/words';
import t from '#texts/markdown-errors';
import { FileError } from '../file-error';
import type { FieldLines } from './source-lines';

const LEFT_OUT = ['hidden', 'notes', 'keys', 'markup', 'remotePictures', 'pictures'] as const;
const ERRORS_MAX = 20;
const NAMES_MAX = 12;

/** What reading a document finds: its errors, which are reported together, and what it leaves out. */
export class Findings {
  private readonly errors: FileError[] = [];
  private readonly leftOut = new Map(LEFT_OUT.map((kind) => [kind, new Set<string>()]));

  /** Keeps the first error of each line. Throws all of them once there are too many to read on. */
  add(error: FileError): void {
    if (this.errors.some((each) => lineOf(each) === lineOf(error))) return;
    if (this.errors.push(error) === ERRORS_MAX) this.throwErrors();
  }

  /** Reads a part of the document. Undefined if that has an error, which is kept. */
  attempt<Result>(lines: FieldLines, read: () => Result): Result | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof InputError) || this.errors.length >= ERRORS_MAX) throw error;
      this.add(lines.locate(error));
      return undefined;
    }
  }

  throwErrors(): void {
    const [first, ...others] = this.errors.toSorted((one, other) => lineOf(one) - lineOf(other));
    if (first !== undefined) throw new FileError(first.field, first.reason, first.position, others);
  }

  leaveOut(kind: (typeof LEFT_OUT)[number], name: string): void {
    this.leftOut.get(kind)?.add(oneLine(name.slice(0, 60)));
  }

  /** Names everything that was left out. Null if nothing was. */
  notice(): string | null {
    const sentences = [...this.leftOut].flatMap(([kind, names]) => {
      const shown = [...names].slice(0, NAMES_MAX);
      if (names.size > NAMES_MAX) shown.push(t().more(names.size - NAMES_MAX));
      return names.size === 0 ? [] : t()[`${kind}LeftOut`](series(shown));
    });
    return sentences.length === 0 ? null : paragraph(sentences);
  }
}

function lineOf({ position }: FileError): number {
  return position?.line ?? 0;
}
