import type { LibraryEntry } from '../../../../worker/protocol/library';
import { tokensOf } from './tokens';

/** The keyword or sentence that shows why a scenario was found, or null if its title and summary show that. */
export function excerptOf(
  entry: LibraryEntry,
  query: readonly string[],
  rarityOf: (token: string) => number,
): string | null {
  const relevanceOf = (text: string): number => {
    const tokens = new Set(tokensOf(text));
    return query.reduce((sum, token) => sum + (tokens.has(token) ? rarityOf(token) : 0), 0);
  };
  const sentences = [...entry.keyPoints, ...entry.texts].flatMap((text) =>
    text.split(/(?<=[.?!])\s+|(?<=[。？！])/),
  );
  let best = { text: null as string | null, relevance: relevanceOf(shownText(entry)) };
  for (const text of [...entry.terms, ...sentences]) {
    const relevance = relevanceOf(text);
    if (relevance > best.relevance) best = { text, relevance };
  }
  return best.text;
}

function shownText({ number, title, summary }: LibraryEntry): string {
  return `${number} ${title} ${summary}`;
}
