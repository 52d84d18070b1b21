import { concatenate, type ByteSink } from './sink';

/** A parser that yields when it has used up the bytes so far. */
export type Parsing<Result = void> = Generator<undefined, Result, undefined>;

/** The archive is truncated or corrupt. */
export class DamageError extends Error {}

/** Lets a parser pull the bytes that are pushed to it. */
export class Cursor {
  private bytes: Uint8Array = new Uint8Array(0);
  private isEnded = false;

  add(bytes: Uint8Array): void {
    this.bytes = bytes;
  }

  end(): void {
    this.isEnded = true;
  }

  *hasMore(): Parsing<boolean> {
    while (this.bytes.length === 0 && !this.isEnded) yield;
    return this.bytes.length > 0;
  }

  /** At least one byte. They are valid only until the parser yields. */
  *some(most: number): Parsing<Uint8Array> {
    if (!(yield* this.hasMore())) throw new DamageError();
    const part = this.bytes.subarray(0, most);
    this.bytes = this.bytes.subarray(part.length);
    return part;
  }

  *pass(length: number, use?: (part: Uint8Array) => void): Parsing {
    for (let left = length; left > 0;) {
      const part = yield* this.some(left);
      left -= part.length;
      use?.(part);
    }
  }

  /** A copy of the next bytes. */
  *take(length: number): Parsing<Uint8Array> {
    const whole = new Uint8Array(length);
    let at = 0;
    yield* this.pass(length, (part) => {
      whole.set(part, at);
      at += part.length;
    });
    return whole;
  }

  putBack(bytes: Uint8Array): void {
    this.bytes = concatenate([bytes, this.bytes]);
  }
}

type Outcome = 'finished' | 'unfinished' | 'damaged';

/** Runs a parser on the bytes that arrive. */
export function parsingSink(
  parse: (cursor: Cursor) => Parsing,
  onEnd: (outcome: Outcome) => void,
): ByteSink {
  const cursor = new Cursor();
  const parser = parse(cursor);
  let outcome: Outcome = 'unfinished';

  function resume(): void {
    try {
      if (outcome === 'unfinished' && parser.next().done === true) outcome = 'finished';
    } catch (error) {
      if (!(error instanceof DamageError)) throw error;
      outcome = 'damaged';
    }
  }

  return {
    push(bytes) {
      cursor.add(bytes);
      resume();
      return outcome === 'unfinished';
    },
    end(isComplete) {
      cursor.end();
      // Whatever broke the input off has given its own reason.
      if (isComplete) resume();
      onEnd(outcome);
    },
  };
}
