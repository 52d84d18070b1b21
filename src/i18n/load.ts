import { ENGLISH, type Chosen, type Language } from './messages';

/** Loads a language. English is always bundled; any other is fetched on first use, which rejects offline. */
export async function loadLanguage(language: Language): Promise<Chosen> {
  if (language === 'en') return ENGLISH;
  const { zh } = await import('./zh');
  return { language, tables: zh, lessons: null };
}
