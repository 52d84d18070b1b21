import { commentaryOf } from '#content/commentary';
import type { AskedQuestion, QuestionGroup } from '#content/questions/entry';
import type { LearnEntry } from '#worker/protocol/learn';
import type { AdvicePage } from '../../../run/page-tool';
import { plainText } from '../../../ui/documents/document';
import type { Term, TermPart } from '../../../ui/glossary/glossary';
import type { EssaySection } from './essay-sections';
import type { PageKind } from './priors';
import type { Fields } from './ranking';

/** What a document stands for. */
export type Findable =
  | { readonly kind: 'scenario'; readonly entry: LearnEntry }
  | { readonly kind: 'page'; readonly page: AdvicePage }
  | { readonly kind: 'essay'; readonly section: EssaySection }
  | { readonly kind: 'term'; readonly term: Term }
  | { readonly kind: 'question'; readonly question: AskedQuestion };

export interface SearchDocument {
  readonly found: Findable;
  readonly fields: Fields;
  readonly kind: PageKind;
  /** Multiplies the score, so that of two equally good matches of one kind the one that assumes least comes first. */
  readonly factor: number;
}

const LEVEL_FACTORS = { beginner: 1.05, intermediate: 1, advanced: 0.9 };
/** Few questions are about the terms of isrscope and MiniKafka, and many of those are everyday words. */
const OWN_TERM_FACTOR = 0.6;

export function scenarioDocument(entry: LearnEntry): SearchDocument {
  return {
    found: { kind: 'scenario', entry },
    fields: {
      title: [entry.title],
      keywords: [...entry.terms, entry.number],
      summary: [entry.summary, ...entry.keyPoints],
      body: [
        entry.chapter,
        ...entry.texts,
        ...commentaryOf(entry.id).flatMap(({ title, text, today }) => [title, text, today]),
      ],
    },
    kind: entry.group,
    factor: LEVEL_FACTORS[entry.level ?? 'intermediate'],
  };
}

/** The glossary's first part has Kafka's terms. */
export function termDocuments(glossary: readonly TermPart[]): readonly SearchDocument[] {
  return glossary.flatMap(({ terms }, part) =>
    terms.map((term) => ({
      found: { kind: 'term', term },
      fields: { title: term.names, keywords: [], summary: [plainText(term.meaning)], body: [] },
      kind: 'term',
      factor: part === 0 ? 1 : OWN_TERM_FACTOR,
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
          summary: [belief, exact, ...sections.map((section) => section.title)],
          body: [title, ...sections.map(({ text }) => text)],
        },
        kind: sections.length > 0 ? 'guide' : 'question',
        factor: 1,
      };
    }),
  );
}

export function pageDocument(page: AdvicePage): SearchDocument {
  return {
    found: { kind: 'page', page },
    fields: { title: [page.title], keywords: [], summary: [page.summary], body: [page.advice] },
    kind: 'message',
    factor: 1,
  };
}

export function essayDocument(section: EssaySection): SearchDocument {
  const { title, terms, paragraphs } = section;
  return {
    found: { kind: 'essay', section },
    fields: { title: [title], keywords: [], summary: terms, body: paragraphs },
    kind: 'essay',
    factor: 1,
  };
}
