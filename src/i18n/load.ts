import type { Language } from './languages';
import type { ScenarioTexts } from './lesson-texts';
import { ENGLISH, inUse, type Chosen, type CompiledArea } from './messages';

/** Loads a scenario's translation. It gives undefined if there is none. */
type ScenarioLoader = (id: string) => Promise<ScenarioTexts> | undefined;

/**
 * Loads a language's translations of all that is in use, and `translated` adds those of later chunks. English is bundled
 * with its code. Rejects if a translation is out of reach.
 */
export async function loadLanguage(
  language: Language,
  loadScenario?: ScenarioLoader,
): Promise<Chosen> {
  if (language === 'en') return ENGLISH;
  const catalogues = import.meta.glob<Chosen['areas']>('../../generated/translations/*/*.ts', {
    import: 'default',
  });
  const areas: Record<string, CompiledArea> = {};
  const scenarios: Record<string, ScenarioTexts> = {};
  const loaded = { catalogues: new Set<string>(), scenarios: new Set<string>() };
  const loaders = {
    async catalogues(name: string) {
      const path = `../../generated/translations/${language}/${name}.ts`;
      Object.assign(areas, await catalogues[path]?.());
    },
    async scenarios(id: string) {
      const texts = await loadScenario?.(id);
      if (texts !== undefined) scenarios[id] = texts;
    },
  };
  const loadMissing = async (): Promise<void> => {
    const pending = (['catalogues', 'scenarios'] as const).flatMap((kind) =>
      [...inUse[kind]]
        .filter((name) => !loaded[kind].has(name))
        .map((name) => loaders[kind](name).then(() => loaded[kind].add(name))),
    );
    // More code may arrive meanwhile.
    if (pending.length > 0) await Promise.all(pending).then(loadMissing);
  };
  await loadMissing();
  return { language, areas, scenarios, loadMissing };
}
