import type { SkipReason } from '../evidence';

/** A chunk is used up before the next is requested, so its buffer may be reused. */
export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** A file that can be read at any position. */
export interface Seekable {
  readonly size: number;
  read(at: number, length: number): Promise<Uint8Array>;
}

/** The rest of a file cannot be read. What was read so far still counts. */
export class BrokenOff extends Error {
  constructor(
    readonly file: string,
    readonly reason: SkipReason,
  ) {
    super(`${file}: ${reason}`);
  }

  /** Blames a file for an error, unless the error comes from an outer layer, which has named its own cause. */
  static from(error: unknown, file: string, reason: SkipReason): BrokenOff {
    return error instanceof BrokenOff ? error : new BrokenOff(file, reason);
  }
}

/** Catches the errors of a source alone, and none of the code that reads it. */
export async function* blaming<Item>(
  file: string,
  reason: SkipReason,
  source: () => AsyncIterable<Item> | Iterable<Item>,
): AsyncGenerator<Item> {
  try {
    yield* source();
  } catch (error) {
    throw BrokenOff.from(error, file, reason);
  }
}

/** Safari cannot iterate over a stream. */
export async function* itemsOf<Item>(stream: ReadableStream<Item>): AsyncGenerator<Item> {
  const reader = stream.getReader();
  try {
    for (let next; !(next = await reader.read()).done;) yield next.value;
  } finally {
    // A stream that has failed rejects this with the same error.
    await reader.cancel().catch(() => undefined);
  }
}

export interface ReadAhead {
  /** What was read ahead, which is also the first of the chunks. */
  readonly head: Uint8Array;
  /** All chunks from the start. If the source failed while it was read ahead, they end with its error. */
  readonly chunks: Chunks;
}

/** Reads at least `length` bytes if there are so many. Rejects only if the source fails before its first byte. */
export async function readAhead(
  source: AsyncGenerator<Uint8Array>,
  length: number,
): Promise<ReadAhead> {
  const parts: Uint8Array[] = [];
  let failure: BrokenOff | undefined;
  try {
    for (let held = 0, next; held < length && !(next = await source.next()).done;) {
      parts.push(new Uint8Array(next.value));
      held += next.value.length;
    }
  } catch (error) {
    if (parts.length === 0 || !(error instanceof BrokenOff)) throw error;
    failure = error;
  }
  const head = concatenate(parts.splice(0));
  async function* chunks() {
    yield head;
    if (failure !== undefined) throw failure;
    yield* source;
  }
  return { head, chunks: chunks() };
}

export function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
