/** Recognizes a query that describes what something looks like. Such words are not Kafka's, so ranking cannot answer it. */
import { CHINESE_LOOK, CHINESE_LOOKS } from './chinese-terms';

const LOOK =
  /\b(?:legend|colou?r(?:s|ed|ing)?|(?:cross)?hatch(?:ed|es|ing)?|strip(?:ed|es|y)|shaded|dashed|dotted|hollow|crowns?|icons?|symbols?|crossed[ -]out)\b/i;
const COLOUR =
  /\b(?:orange|amber|yellow|brown|green|red|blue|violet|purple|teal|turquoise|gr[ae]y|solid)\b/i;
/** A colour alone can mean something else, as in “Red Hat” or “blue-green deployment”. */
const OF_THE_STAGE =
  /\b(?:box|square|cell|block|record|line|bar|circle|dot|ring|hexagon|flag|arrow|border|outline|label|mean|meaning)(?:e?s)?\b|^\W*\w+\W*$/i;

export function asksAboutAppearance(query: string): boolean {
  return (
    LOOK.test(query) ||
    CHINESE_LOOKS.test(query) ||
    (COLOUR.test(query) && OF_THE_STAGE.test(query))
  );
}

/** A look in both languages, and the entries of the legend that have it. */
const LOOKS = [
  [/\bgreen\b/i, CHINESE_LOOK.green, ['ok']],
  [
    /\b(?:orange|amber|yellow|brown)\b/i,
    CHINESE_LOOK.amber,
    ['warn', 'unflushed', 'pending', 'slowest'],
  ],
  [/\bred\b/i, CHINESE_LOOK.red, ['bad', 'rejection', 'disconnected']],
  [/\bblue\b/i, CHINESE_LOOK.blue, ['epochs', 'enclosure', 'flag']],
  [/\b(?:violet|purple|teal|turquoise)\b/i, CHINESE_LOOK.violet, ['epochs']],
  [/\bgr[ae]y\b/i, CHINESE_LOOK.grey, ['stored']],
  [/\bsolid\b/i, CHINESE_LOOK.solid, ['committed']],
  [/\b(?:(?:cross)?hatch\w*|strip(?:ed|es|y)|shaded)\b/i, CHINESE_LOOK.hatched, ['uncommitted']],
  [
    /\b(?:dashed|dotted)\b/i,
    CHINESE_LOOK.dashed,
    ['slot', 'unflushed', 'pending', 'disconnected', 'held', 'outside', 'fetch', 'zone'],
  ],
  [/\bhollow\b/i, CHINESE_LOOK.hollow, ['deposed', 'outside', 'dots']],
  [/\bcrowns?\b/i, CHINESE_LOOK.crown, ['leader', 'deposed']],
  [/\bcrossed[ -]out\b/i, CHINESE_LOOK.crossedOut, ['truncated']],
  [/\bbars?\b/i, CHINESE_LOOK.bar, ['progress', 'slowest', 'outside', 'load']],
  [/\bhexagons?\b/i, CHINESE_LOOK.hexagon, ['leaderEpoch']],
  [/\brings?\b/i, CHINESE_LOOK.ring, ['lag']],
] as const;

export type LegendEntry = (typeof LOOKS)[number][2][number];

/** The entries that have the most of the looks that the query names. */
export function legendEntriesFor(query: string): readonly LegendEntry[] {
  const hits = LOOKS.flatMap(([english, chinese, entries]) =>
    english.test(query) || chinese.test(query) ? entries : [],
  );
  const countOf = (entry: LegendEntry) => hits.filter((hit) => hit === entry).length;
  const most = Math.max(...hits.map(countOf));
  return [...new Set(hits)].filter((entry) => countOf(entry) === most);
}
