import { toolRoute, type ToolPages } from '../../../input/tool';
import type { ContentRoute } from './content-route';
import { routes as t } from '../messages/routes';

/** The pages beside the runs, in the order of their menu. */
export const contentPages = () =>
  [
    { page: 'kips', title: t().kips },
    { page: 'versus', title: t().versus },
    { page: 'questions', title: t().questions },
    { page: 'glossary', title: t().glossary },
    { page: 'transcript', title: t().transcript },
    { page: 'fidelity', title: t().fidelity },
    { page: 'rules', title: t().rules },
    { page: 'playlists', title: t().playlists },
  ] as const satisfies readonly { readonly page: ContentRoute['page']; readonly title: string }[];

/** The title of a page. */
export function contentTitle(name: ContentRoute['page']): string {
  return toolRoute(name)?.title() ?? t()[name as Exclude<typeof name, keyof ToolPages>];
}
