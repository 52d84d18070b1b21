import { untrack } from 'svelte';
import type { LibraryEntry } from '#worker/protocol/library';
import type { Session } from '../../run/session.svelte';
import { pageLanguage } from '../../ui/language.svelte';
import { scenarioHash } from '../../ui/routes/route';

interface Localized<Value> {
  /** Null until the first response. */
  readonly value: Value | null;
  /** An attachment that sends the request, and sends it again whenever the language changes. */
  readonly load: () => void;
}

/** A response of the worker that follows the page's language. */
export function requestLocalized<Value>(
  session: Session,
  request: () => Promise<Value>,
): Localized<Value> {
  let value = $state.raw<Value | null>(null);
  const load = (): void => {
    const language = pageLanguage.current;
    void untrack(() =>
      session.attempt(async () => {
        // The page changes its language before the worker does.
        await session.request({ type: 'language', language });
        const response = await request();
        if (language === pageLanguage.current) value = response;
      }),
    );
  };
  return {
    load,
    get value() {
      return value;
    },
  };
}

/** The library's entries for some scenarios, or (null) for all. */
export function libraryEntries(
  session: Session,
  ids: readonly string[] | null,
): Localized<readonly LibraryEntry[]> {
  return requestLocalized(
    session,
    async () => (await session.request({ type: 'library', ids })).entries,
  );
}

/** The URL of a scenario's first frame. */
export function startHash({ modelId, id }: Pick<LibraryEntry, 'modelId' | 'id'>): string {
  return scenarioHash({ modelId, scenarioId: id, at: 0 });
}
