import { isShareCode } from '../input/share-code';
import { MODELS } from '../models';

/** A link to isrscope that someone pasted or gave to the command line. */
export interface LinkRoute {
  /** Its part from `#` on. */
  readonly hash: string;
  readonly kind: 'scenario' | 'shared' | 'playlist' | 'comparison' | 'incident';
  /** A scenario's id, or a code. */
  readonly id: string;
}

/** The link that a text consists of, on whatever host; null for any other text. */
export function linkRouteOf(text: string): LinkRoute | null {
  const [, page = '', rest = ''] = /^\s*[^\s#{]*#\/(\w+)\/([^{]*)$/.exec(text) ?? [];
  // Mail programs wrap long links, and put them in angle brackets.
  const path = rest
    .replaceAll(/\s*\n\s*/g, '')
    .trim()
    .replace(/>$/, '');
  if (path === '' || /\s/.test(path)) return null;
  const [id = ''] = path.split(/[/?]/);
  const kind = kindOf(page, id);
  return kind === null ? null : { hash: `#/${page}/${path}`, kind, id };
}

function kindOf(page: string, id: string): LinkRoute['kind'] | null {
  if (page === 'playlists') return /^\w\./.test(id) ? 'playlist' : null;
  if (page === 'logs') return /^\w\./.test(id) ? 'incident' : null;
  if (['kips', 'versus', 'compare'].includes(page)) return 'comparison';
  if (!MODELS.some((model) => model.id === page)) return null;
  return isShareCode(id) ? 'shared' : 'scenario';
}
