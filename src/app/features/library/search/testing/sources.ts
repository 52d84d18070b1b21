import fidelity from 'virtual:fidelity';
import glossary from 'virtual:glossary';
import { scenarios } from '../../../../../content/catalogue';
import { questionGroups } from '../../../../../content/questions';
import { libraryEntryOf } from '../../../../../worker/library/library';
import { glossaryParts } from '../../../../ui/glossary/glossary';
import { leftOutSubjects } from '../left-out';
import type { SearchResult, SearchSources } from '../search';

/** Everything that the English page searches. */
export const SOURCES: SearchSources = {
  entries: scenarios.map(libraryEntryOf),
  glossary: glossaryParts(glossary),
  questions: questionGroups,
  leftOut: leftOutSubjects(fidelity),
};

export function idOf(result: SearchResult): string {
  switch (result.kind) {
    case 'scenario':
      return result.entry.id;
    case 'term':
      return `term:${result.term.id}`;
    case 'question':
      return `question:${result.question.id}`;
    case 'left-out':
      return `left-out:${result.subject.title}`;
    case 'page':
      return result.page.href;
    case 'legend':
      return 'legend';
    default:
      return result satisfies never;
  }
}

/** Whether a result is an answer as `forum-questions.ts` writes it. */
export function isAnswer(id: string, answer: string): boolean {
  const [, subject] = answer.split('left-out:');
  return subject === undefined ? id === answer : id.startsWith('left-out:') && id.includes(subject);
}
