import { loadLanguage } from '#i18n/load';
import type { Chosen, Language } from '#i18n/messages';

/** Loads a language together with its lesson texts, for the worker. */
export async function loadLanguageAndLessons(language: Language): Promise<Chosen> {
  const known = await loadLanguage(language);
  if (language === 'en') return known;
  const { lessons } = await import('./zh');
  return { ...known, lessons };
}
