import { tokensOfWords } from './tokens';
import { stemOf, wordsOf } from './words';

const PREFIX_LENGTH_MIN = 3;
/** A shorter word that differs by one letter is usually another word. */
const TYPO_LENGTH_MIN = 7;

/** Reads a query's unknown words as words of the searched texts: run together, unfinished or mistyped. */
export class Speller {
  /** The words of each name, by its letters alone: `alterpartition` gives `alter` and `partition`. */
  private readonly spellings = new Map<string, readonly string[]>();
  private readonly tokens = new Set<string>();

  /** Where several spellings fit, the one from the earliest text wins. */
  constructor(texts: readonly string[]) {
    for (const name of new Set(
      texts.flatMap((text) => text.match(/\p{Script=Latin}[\p{Script=Latin}\w.-]*/gu) ?? []),
    )) {
      const words = wordsOf(name);
      if (!this.spellings.has(words.join(''))) this.spellings.set(words.join(''), words);
      for (const word of words) this.tokens.add(tokensOfWords([word])[0] ?? stemOf(word));
    }
  }

  wordsOf(query: string): readonly string[] {
    return wordsOf(query).flatMap((word, at, words) => {
      const [token] = tokensOfWords([word]);
      if (token === undefined || this.tokens.has(token) || !/^[a-z]+$/.test(word)) return word;
      return this.respell(word, at === words.length - 1) ?? word;
    });
  }

  private respell(word: string, isLast: boolean): readonly string[] | undefined {
    // Clients report NOT_ENOUGH_REPLICAS as NotEnoughReplicasException.
    const whole = this.spellings.get(word) ?? this.spellings.get(word.replace(/exception$/, ''));
    if (whole !== undefined) return whole;
    const first = (fits: (letters: string) => boolean) =>
      [...this.spellings].find(([letters]) => fits(letters))?.[1];
    return (
      first((letters) => isLast && word.length >= PREFIX_LENGTH_MIN && letters.startsWith(word)) ??
      first((letters) => word.length >= TYPO_LENGTH_MIN && isOneTypoApart(word, letters))
    );
  }
}

/** Whether one letter was changed, added or dropped, or two neighbours were swapped. */
function isOneTypoApart(one: string, other: string): boolean {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  const isRestEqual = (skipOne: number, skipOther: number) =>
    one.slice(at + skipOne) === other.slice(at + skipOther);
  const isSwap = one[at] === other[at + 1] && one[at + 1] === other[at] && isRestEqual(2, 2);
  return isSwap || isRestEqual(1, 1) || isRestEqual(1, 0) || isRestEqual(0, 1);
}
