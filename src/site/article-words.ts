import type { ArticleWords } from '#content/course/guide';
import { chosen } from '#i18n/messages';

const documents = import.meta.glob<ArticleWords>('../content/course/*.md', {
  eager: true,
  query: '?article',
  import: 'default',
});

/** A lesson's rationale and transition in the chosen language, or else in English. A scenario outside the course has none. */
export function articleWordsOf(scenarioId: string): ArticleWords | undefined {
  const path = `../content/course/${scenarioId}`;
  return documents[`${path}.${chosen().language}.md`] ?? documents[`${path}.md`];
}
