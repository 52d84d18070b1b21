import type { AskedQuestion, QuestionGroup } from '../../../../content/questions/entry';
import type { LibraryEntry } from '../../../../worker/protocol/library';
import type { AdvicePage } from '../../../run/page-tool';
import { plainText } from '../../../ui/documents/document';
import type { Term, TermPart } from '../../../ui/glossary/glossary';
import type { Fields } from './ranking';

/** What a document stands for. */
export type Findable =
  | { readonly kind: 'scenario'; readonly entry: LibraryEntry }
  | { readonly kind: 'page'; readonly page: AdvicePage }
  | { readonly kind: 'term'; readonly term: Term }
  | { readonly kind: 'question'; readonly question: AskedQuestion };

export interface SearchDocument {
  readonly found: Findable;
  readonly fields: Fields;
  /** Multiplies the score, so that of two equally good matches the one that assumes least comes first. */
  readonly factor: number;
  /** It says what to do, and not how something works. */
  readonly isAdvice?: boolean;
}

const GROUP_FACTORS = { course: 1.2, kafka: 1, minikafka: 0.7, history: 0.75 };
const LEVEL_FACTORS = { beginner: 1.05, intermediate: 1, advanced: 0.9 };
const PAGE_FACTOR = 0.75;
const TERM_FACTOR = 0.9;
/** Few questions are about the terms of isrscope and MiniKafka, and many of those are everyday words. */
const OWN_TERM_FACTOR = 0.55;

export function scenarioDocument(entry: LibraryEntry): SearchDocument {
  return {
    found: { kind: 'scenario', entry },
    fields: {
      title: [entry.title],
      keywords: [...entry.terms, entry.number],
      summary: [entry.summary],
      body: [entry.chapter, ...entry.texts],
    },
    factor: GROUP_FACTORS[entry.group] * (entry.level === null ? 1 : LEVEL_FACTORS[entry.level]),
  };
}

/** The glossary's first part has Kafka's terms. */
export function termDocuments(glossary: readonly TermPart[]): readonly SearchDocument[] {
  return glossary.flatMap(({ terms }, part) =>
    terms.map((term) => ({
      found: { kind: 'term', term },
      fields: { title: term.names, keywords: [], summary: [plainText(term.meaning)], body: [] },
      factor: part === 0 ? TERM_FACTOR : OWN_TERM_FACTOR,
    })),
  );
}

export function questionDocuments(groups: readonly QuestionGroup[]): readonly SearchDocument[] {
  return groups.flatMap(({ title, questions }) =>
    questions.map((asked) => {
      // The numbers and letters order the questions on their own page only.
      const question = { ...asked, ask: asked.ask.replace(/^\w\. /, '') };
      const { ask, belief, exact, keywords = [], sections = [] } = question;
      return {
        found: { kind: 'question', question },
        fields: {
          title: [ask],
          keywords,
          summary: [belief, exact],
          body: [title, ...sections.flatMap((section) => [section.title, section.text])],
        },
        factor: 1,
        isAdvice: sections.length > 0,
      };
    }),
  );
}

export function pageDocument(page: AdvicePage): SearchDocument {
  return {
    found: { kind: 'page', page },
    fields: { title: [page.title], keywords: [], summary: [page.summary], body: [page.advice] },
    factor: PAGE_FACTOR,
    isAdvice: true,
  };
}
