import { CharCodes } from './char-codes';

const SHORTEST = 8;
const GRAM = 4;
/** Wherever a keyword is, one of its first so many characters is at a multiple of this. */
const STRIDE = SHORTEST - GRAM + 1;
const HASH_BITS = 15;

interface Keyword<Value> {
  readonly word: string;
  readonly value: Value;
}

/** A keyword that has four characters with a certain hash at `offset`. */
interface Candidate<Value> extends Keyword<Value> {
  readonly offset: number;
  /** The code of its last character. */
  readonly last: number;
  /** Another with that hash, which would begin no earlier. */
  readonly next: Candidate<Value> | undefined;
}

/**
 * Finds any of many keywords in one pass, by looking up the four characters at every fifth position. A regular expression
 * with as many alternatives is several times slower.
 */
export class KeywordFinder<Value> {
  /** The keyword that `find` found last. */
  found: Keyword<Value> | null = null;
  /** By hash, the position of the first candidate, or 0. */
  private readonly positions = new Uint16Array(2 ** HASH_BITS);
  private readonly candidates: (Candidate<Value> | undefined)[] = [undefined];
  private readonly codes = new CharCodes();

  constructor(entries: readonly (readonly [string, Value])[]) {
    const { positions, candidates } = this;
    for (let offset = 0; offset < STRIDE; offset++)
      for (const [word, value] of entries) {
        if (word.length < SHORTEST) throw new Error(`The keyword “${word}” is too short.`);
        const codes = this.codes.of(word);
        const hash = hashAt(codes, offset);
        const next = candidates[positions[hash] ?? 0];
        const last = codes.getUint8(word.length - 1);
        positions[hash] = candidates.push({ word, value, offset, last, next }) - 1;
      }
  }

  /** The start of the first keyword that begins at or after `from`, or -1. */
  find(text: string, from: number, codes = this.codes.of(text)): number {
    const { positions, candidates } = this;
    const { length } = text;
    for (let at = from + STRIDE - 1; at + GRAM <= length; at += STRIDE) {
      const position = positions[hashAt(codes, at)] ?? 0;
      if (position === 0) continue;
      for (let each = candidates[position]; each !== undefined; each = each.next) {
        const start = at - each.offset;
        const end = start + each.word.length;
        // `startsWith` takes twice as long.
        if (end > length || codes.getUint8(end - 1) !== each.last || !text.endsWith(each.word, end))
          continue;
        this.found = each;
        return start;
      }
    }
    return -1;
  }
}

function hashAt(codes: DataView, at: number): number {
  return Math.imul(codes.getInt32(at, true), 0x9e3779b1) >>> (32 - HASH_BITS);
}
