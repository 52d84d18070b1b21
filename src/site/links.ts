/** Where the site's pages lead. Every URL here is relative to the site's root. */
import { scenarioHash, parseRoute } from '../app/ui/routes/route';
import { partOf } from '../content/course/order';
import { chosen } from '../i18n/messages';
import { articlePath, contentsPath } from '../input/article-path';

export const TRY_SECTION = 'section-try';

export function sectionOf(label: string): string {
  return `step-${label}`;
}

export function contents(): string {
  return contentsPath(chosen().language);
}

/** In the chosen language if the scenario has an article in it, and else in English. */
export function articleOf({ modelId, id }: { modelId: string; id: string }): string {
  const language = partOf(id) === undefined ? 'en' : chosen().language;
  return articlePath({ modelId, scenarioId: id }, language);
}

/** A page of the application, in the chosen language. */
export function inPlayer(hash: string): string {
  const { language } = chosen();
  return language === 'en' ? hash : `?lang=${language}${hash}`;
}

export function playerAt(
  scenario: { modelId: string; id: string },
  at: number | string | null,
): string {
  return inPlayer(scenarioHash({ modelId: scenario.modelId, scenarioId: scenario.id, at }));
}

/** The article that has what a hash of the application names, or else that hash. */
export function readableAt(hash: string): string {
  const route = parseRoute(hash);
  if (route.kind === 'scenario') {
    const section = typeof route.at === 'string' ? `#${sectionOf(route.at)}` : '';
    return articleOf({ modelId: route.modelId, id: route.scenarioId }) + section;
  }
  if (route.kind !== 'learn') return inPlayer(hash);
  const { page, id } = route.place;
  const part = id === null ? '' : `#${id}`;
  if (page === 'glossary') return `${contents()}glossary/${part}`;
  return page === 'questions' ? `${contentsPath('en')}questions/${part}` : inPlayer(hash);
}
