import type { Attachment } from 'svelte/attachments';
import { contentTitle } from '../ui/routes/content-pages';
import { formatContentRoute, type ContentRoute } from '../ui/routes/content-route';
import { tabTitle } from '#base/i18n/user-text';

interface Left {
  readonly top: number;
  /** The link that was followed away from here. */
  readonly link: string | null;
}

/** Where each page was left, for as long as the document lives. */
export const pagesLeft = new Map<string, Left>();
/** Pages whose id names a comparison instead of an element. */
const COMPARISONS: ReadonlySet<string> = new Set(['kips', 'versus', 'compare']);
/** How long a page may take to become as high as it was. */
const GROW_MS = 10_000;

/**
 * On a page's scroller: names the document, and comes back to where one was, with the focus on the link that led away; on a first visit the
 * focus is on the heading. A part that the place names is scrolled to and focused instead.
 */
export function keepScrollPosition(place: Omit<ContentRoute, 'at'>): Attachment<HTMLElement> {
  const key = formatContentRoute({ ...place, at: null });
  return (scroller) => {
    document.title = tabTitle(contentTitle(place.page));
    // A link to a rule always shows that rule, wherever the last visit ended.
    const known = place.page === 'rules' ? undefined : pagesLeft.get(key);
    let link: string | null = null;
    const noteLink = (event: MouseEvent): void => {
      const target = event.target instanceof Element ? event.target.closest('a') : null;
      link = target?.getAttribute('href') ?? link;
    };
    scroller.addEventListener('click', noteLink);
    // The page's part of the program may still be on its way.
    const arrive = (): boolean => {
      // The user, or the page itself, has been quicker.
      if (place.id === null && scroller.contains(document.activeElement)) return true;
      const wanted = targetIn(scroller, place, known?.link ?? null);
      if (wanted === null) {
        // The heading has the focus until the part arrives. Some ids, such as a talk's, name no part.
        if (place.id !== null && document.activeElement === document.body)
          scroller.querySelector('h1')?.focus({ preventScroll: true });
        return false;
      }
      wanted.focus({ preventScroll: known !== undefined });
      if (known !== undefined) scroller.scrollTop = known.top;
      else if (!COMPARISONS.has(place.page) && place.id !== null) wanted.scrollIntoView();
      return true;
    };
    const watcher = new MutationObserver(() => {
      if (arrive()) watcher.disconnect();
    });
    const timer = setTimeout(() => {
      watcher.disconnect();
    }, GROW_MS);
    if (!arrive()) watcher.observe(scroller, { childList: true, subtree: true });
    const noteTop = (): void => {
      pagesLeft.set(key, { top: scroller.scrollTop, link });
    };
    scroller.addEventListener('scroll', noteTop, { passive: true });
    return () => {
      pagesLeft.set(key, { top: pagesLeft.get(key)?.top ?? 0, link });
      clearTimeout(timer);
      watcher.disconnect();
      scroller.removeEventListener('click', noteLink);
      scroller.removeEventListener('scroll', noteTop);
    };
  };
}

/** The element to focus: the link one left by, the part that is named, or the heading; null: not there yet. */
function targetIn(
  scroller: HTMLElement,
  { page, id }: Omit<ContentRoute, 'at'>,
  link: string | null,
): HTMLElement | null {
  if (link !== null) return scroller.querySelector(`a[href="${CSS.escape(link)}"]`);
  if (!COMPARISONS.has(page) && id !== null) return document.getElementById(id);
  return scroller.querySelector('h1');
}
