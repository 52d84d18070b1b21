import type { LibraryEntry } from '../../../worker/protocol/library';
import { SYNONYMS } from './search-synonyms';

export interface SearchResult {
  readonly entry: LibraryEntry;
  /** The keyword or sentence that matched, if the title and the summary do not show why the entry was found. */
  readonly excerpt: string | null;
}

interface Field {
  readonly text: string;
  readonly words: string;
  readonly weight: number;
  /** Whether the entry's row shows this text anyway. */
  readonly isShown: boolean;
}

export type SearchIndex = readonly {
  readonly entry: LibraryEntry;
  readonly fields: readonly Field[];
}[];

const WEIGHTS = { title: 10, term: 7, summary: 5, chapter: 3, text: 1 };
/** Of two equally good matches, a lesson comes first, and a scenario about current Kafka before any other. */
const GROUP_FACTORS = { course: 1.5, kafka: 1, minikafka: 0.7, history: 0.8 };
const PROPOSAL = /\b(kip|kafka) ?\d{2}/;
const STOP_WORDS = new Set(
  'a an and are do does for happens how i in is my of on the to what when why with'.split(' '),
);
const CHINESE_STOP_WORDS = /为什么|是什么|什么|怎么样|怎么办|怎么|如何|[的了吗]/g;
/** Longest first, so that a term wins over its parts. */
const KNOWN_CHINESE = new RegExp(
  `(${[...SYNONYMS.keys()]
    .filter((term) => /\p{Script=Han}/u.test(term))
    .sort((one, other) => other.length - one.length)
    .join('|')})`,
);

export function searchIndexOf(entries: readonly LibraryEntry[]): SearchIndex {
  const field = (text: string, weight: number, isShown = false): Field => ({
    text,
    words: wordsOf(text),
    weight,
    isShown,
  });
  return entries.map((entry) => ({
    entry,
    fields: [
      field(`${entry.number} ${entry.title}`, WEIGHTS.title, true),
      ...entry.terms.map((term) => field(term, WEIGHTS.term)),
      field(entry.summary, WEIGHTS.summary, true),
      field(entry.chapter, WEIGHTS.chapter, true),
      ...entry.texts.map((text) => field(text, WEIGHTS.text)),
    ],
  }));
}

/** The entries that match every term of a query, best first. Matching the whole query as a phrase counts most. */
export function search(index: SearchIndex, query: string): readonly SearchResult[] {
  const terms = termsOf(query).map(patternOf);
  if (terms.length === 0) return [];
  const phrase = patternOf(query);
  // The historical scenarios are the ones that show what a KIP or a bug fix changed.
  const factors = PROPOSAL.test(wordsOf(query))
    ? { ...GROUP_FACTORS, history: 1.4 }
    : GROUP_FACTORS;
  return index
    .flatMap(({ entry, fields }) => {
      const matching = (pattern: RegExp) => fields.filter(({ words }) => pattern.test(words));
      const whole = matching(phrase);
      const parts = terms.map(matching);
      if (whole.length === 0 && parts.some((found) => found.length === 0)) return [];
      const termScore = parts.reduce((sum, found) => sum + scoreOf(found), 0) / terms.length;
      const level = entry.level === 'beginner' ? BEGINNER_FACTOR : 1;
      const score = (termScore + 2 * scoreOf(whole)) * factors[entry.group] * level;
      const evidence = whole.length > 0 ? [whole] : parts;
      const hidden = evidence.find((found) => !found.some(({ isShown }) => isShown))?.[0];
      return {
        entry,
        score,
        excerpt: hidden === undefined ? null : sentenceWith(hidden.text, [phrase, ...terms]),
      };
    })
    .sort((one, other) => other.score - one.score)
    .map(({ entry, excerpt }) => ({ entry, excerpt }));
}

/** Among similar matches, the one that assumes least comes first. */
const BEGINNER_FACTOR = 1.15;

/** The best field counts in full, and further matches add a little. */
function scoreOf(fields: readonly Field[]): number {
  const [best] = fields;
  return best === undefined ? 0 : best.weight + Math.min(fields.length - 1, 6) / 2;
}

function sentenceWith(text: string, patterns: readonly RegExp[]): string {
  const sentences = text.split(/(?<=[.?!])\s+|(?<=[。？！])/);
  const found = patterns.flatMap((pattern) =>
    sentences.filter((one) => pattern.test(wordsOf(one))),
  );
  return found[0] ?? text;
}

/** Lower-case words between single spaces. `UnderMinIsr`, `under-min-isr` and `UNDER_MIN_ISR` give the same. */
function wordsOf(text: string): string {
  return text
    .normalize('NFKC')
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();
}

function termsOf(query: string): readonly string[] {
  const terms = query
    .normalize('NFKC')
    .replace(/\b(kip|kafka)\s+(?=\d{2})/gi, '$1-')
    .replace(CHINESE_STOP_WORDS, ' ')
    .replace(/\p{Script=Han}+/gu, (run) => ` ${run.split(KNOWN_CHINESE).join(' ')} `)
    .split(/\s+/)
    .filter((term) => wordsOf(term) !== '');
  const meaningful = terms.filter((term) => !STOP_WORDS.has(wordsOf(term)));
  return meaningful.length > 0 ? meaningful : terms;
}

/** Matches a term or one of its synonyms at the start of a word, however the words of either are separated. */
function patternOf(term: string): RegExp {
  // Clients report NOT_ENOUGH_REPLICAS as NotEnoughReplicasException.
  const words = wordsOf(term).replace(/(?<=..) ?exception$/, '');
  const spellings = [stemOf(words), ...(SYNONYMS.get(words) ?? [])].map((spelling) => {
    const letters = Array.from(spelling.replaceAll(' ', '')).join(' ?');
    const start = /^[a-z]/.test(spelling) ? '(?<![a-z])' : /^\d/.test(spelling) ? '(?<!\\d)' : '';
    return `${start}${letters}${/\d$/.test(spelling) ? '(?!\\d)' : ''}`;
  });
  return new RegExp(spellings.join('|'), 'u');
}

/** Drops the ending of a single English word, so that "truncation" also finds "truncates". */
function stemOf(words: string): string {
  return /^[a-z]+$/.test(words)
    ? words.replace(/(?<=.{4})(ions?|ing|ies|e[ds]?|(?<!s)s|y)$/, '')
    : words;
}
