/** Chooses the whole sentences that fit on a slide. The speaker's notes have the others. */
import { capitalized, firstSentence, wordCount } from '#i18n/words';

const SLIDE_WORDS_MAX = 25;

export function fits(texts: readonly string[]): boolean {
  return wordCount(texts.join(' ')) <= SLIDE_WORDS_MAX;
}

/** A heading and its reasons. If the first reason leaves no room for the heading, its words before a colon take that place. */
export function headed(
  heading: string,
  reasons: readonly string[],
): readonly [string, ...string[]] {
  const [first = '', ...others] = reasons;
  const [, statement, rest] = /^([^.。]+?)(?:: |：)(.+)$/.exec(first) ?? [];
  return statement === undefined || rest === undefined || fits([heading, firstSentence(first)])
    ? [heading, ...reasons]
    : [statement, capitalized(rest), ...others];
}

/** `texts` begins with the most important. A sentence can refer to the one before it, so it never comes without that. */
export function fitted(texts: readonly string[]): readonly string[] {
  const kept: string[] = [];
  for (let rest of texts) {
    while (rest !== '') {
      const sentence = firstSentence(rest);
      if (!kept.includes(sentence)) {
        if (!fits([...kept, sentence])) break;
        kept.push(sentence);
      }
      rest = rest.slice(sentence.length).trim();
    }
  }
  return kept;
}
