import type { Component } from 'svelte';
import { shell } from '#app/shell/messages/shell';
import { languageTag } from '#i18n/format';
import { chosen } from '#i18n/messages';
import type { Excerpt } from './excerpt';
import { rootOf, type Page } from './page';
import { stillMarkup } from './still-markup';

export const previewOf = (name: string): string => `learn/previews/${name}.png`;
export const SHARED_PREVIEW = previewOf('isrscope');

type Heading = Pick<Page, 'path' | 'title' | 'description'> &
  Partial<Pick<Page, 'preview' | 'scenario'>> & { readonly isTranslated: boolean };

/** What every page's component gets. */
interface Placed {
  readonly root: string;
  /** The path of the page in the other language; null if there is none. */
  readonly translation: string | null;
}

/** Renders a component as a page in the chosen language. */
export function pageOf<Props extends object>(
  { isTranslated, ...heading }: Heading,
  component: Component<Props & Placed>,
  props: NoInfer<Omit<Props, keyof Placed>>,
): Page {
  const { path } = heading;
  const { language } = chosen();
  const root = rootOf(path);
  const other = language === 'en' ? `zh/${path}` : path.replace('zh/', '');
  const placed = { ...props, root, translation: isTranslated ? other : null } as Props & Placed;
  return {
    preview: SHARED_PREVIEW,
    ...heading,
    languageTag: languageTag(),
    translations: isTranslated ? { [shell().otherLanguageTag]: other } : {},
    body: stillMarkup(component, placed, root),
  };
}

/** What a page needs to play an excerpt's figure. */
export function playing(excerpt: Excerpt | null): Pick<Page, 'scenario'> {
  const scenario = excerpt?.article.scenario;
  return scenario === undefined ? {} : { scenario };
}
