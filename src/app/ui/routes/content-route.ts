/**
 * A content page and a part of it: a comparison (at an instant), a question, a heading, a term, or a playlist by
 * its id or link code.
 */
export interface ContentRoute {
  readonly page:
    | 'library'
    | 'kips'
    | 'questions'
    | 'fidelity'
    | 'glossary'
    | 'transcript'
    | 'playlists'
    | 'rules';
  readonly id: string | null;
  readonly at: number | null;
}

/** Whether the first part of a hash names a content page. */
export function isContentPage(name: string): name is ContentRoute['page'] {
  return /^(library|kips|questions|fidelity|glossary|transcript|playlists|rules)$/.test(name);
}

/** The hash that names a place: `#/kips`, `#/kips/lost-record/35`. */
export function formatContentRoute({ page, id, at }: ContentRoute): string {
  return ['#', page, id, at].filter((part) => part !== null).join('/');
}
