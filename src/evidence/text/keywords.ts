/** The length of the shortest keyword. Longer windows let the search skip further. */
const WINDOW = 8;
const GRAM = 3;
const TABLE_SIZE = 32_768;

interface Keyword<Value> {
  readonly word: string;
  readonly value: Value;
}

/**
 * Finds any of many keywords in one pass that skips most characters (Wu and Manber's algorithm). A regular expression
 * with as many alternatives is several times slower.
 */
export class KeywordFinder<Value> {
  /** The keyword that `find` found last. */
  found: Keyword<Value> | null = null;
  /** How far the window can move, by the hash of its last three characters. */
  private readonly shifts = new Uint8Array(TABLE_SIZE).fill(WINDOW - GRAM + 1);
  /** Marks the hashes of the keywords' last six characters. Most windows that end like a keyword fail this cheap test. */
  private readonly longEndings = new Uint8Array(TABLE_SIZE);
  private readonly byEnding = new Map<number, Keyword<Value>[]>();

  constructor(entries: Iterable<readonly [string, Value]>) {
    for (const [word, value] of entries) {
      if (word.length < WINDOW) throw new Error(`The keyword “${word}” is too short.`);
      for (let shift = 0; shift <= WINDOW - GRAM; shift++) {
        const hash = hashBefore(word, word.length - shift);
        this.shifts[hash] = Math.min(shift, this.shifts[hash] ?? 0);
      }
      const ending = longHashBefore(word, word.length, hashBefore(word, word.length));
      this.longEndings[ending] = 1;
      this.byEnding.set(ending, [...(this.byEnding.get(ending) ?? []), { word, value }]);
    }
  }

  /** The start of the first keyword that begins at or after `from`, or -1. */
  find(text: string, from: number): number {
    const { shifts, longEndings } = this;
    const { length } = text;
    for (let end = from + WINDOW; end <= length;) {
      const hash = hashBefore(text, end);
      const shift = shifts[hash] ?? 0;
      if (shift > 0) {
        end += shift;
        continue;
      }
      const ending = longHashBefore(text, end, hash);
      if (longEndings[ending] === 0) {
        end++;
        continue;
      }
      for (const keyword of this.byEnding.get(ending) ?? []) {
        const start = end - keyword.word.length;
        if (start < from || text.charCodeAt(start) !== keyword.word.charCodeAt(0)) continue;
        if (!text.startsWith(keyword.word, start)) continue;
        this.found = keyword;
        return start;
      }
      end++;
    }
    return -1;
  }
}

function hashBefore(text: string, end: number): number {
  const hash =
    (text.charCodeAt(end - 3) << 10) ^ (text.charCodeAt(end - 2) << 5) ^ text.charCodeAt(end - 1);
  return hash & (TABLE_SIZE - 1);
}

function longHashBefore(text: string, end: number, lastHash: number): number {
  return (31 * lastHash + hashBefore(text, end - GRAM)) & (TABLE_SIZE - 1);
}
