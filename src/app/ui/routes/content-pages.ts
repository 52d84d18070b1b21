import type { ContentRoute } from './content-route';
import { routes as t } from '../messages/routes';

/** The pages beside the runs, in the order of their menu. */
export const contentPages = () =>
  [
    { page: 'kips', title: t().whatEachKipChanged },
    { page: 'questions', title: t().questions },
    { page: 'glossary', title: t().glossary },
    { page: 'transcript', title: t().transcript },
    { page: 'fidelity', title: t().checkedAgainst },
    { page: 'playlists', title: t().playlists },
  ] as const satisfies readonly { readonly page: ContentRoute['page']; readonly title: string }[];

/** The title of a page. */
export function contentTitle(name: ContentRoute['page']): string {
  // The rules page is reached from Why, not from the menu.
  if (name === 'rules') return t().rules;
  return contentPages().find(({ page }) => page === name)?.title ?? '';
}
