import { untrack } from 'svelte';
import type { LibraryEntry } from '../../../worker/protocol-library';
import type { Session } from '../../run/session.svelte';
import { pageLanguage } from '../../ui/language.svelte';

/**
 * Requests something from the worker while a component is mounted, and again whenever the language changes. The value
 * is null until the first response.
 */
export function requestLocalized<Value>(
  session: Session,
  request: () => Promise<Value>,
): { readonly value: Value | null } {
  let value = $state.raw<Value | null>(null);
  $effect(() => {
    const language = pageLanguage.current;
    void untrack(() =>
      session.attempt(async () => {
        // The page changes its language before the worker does.
        await session.request({ type: 'language', language });
        const response = await request();
        if (language === pageLanguage.current) value = response;
      }),
    );
  });
  return {
    get value() {
      return value;
    },
  };
}

/** The library's entries for some scenarios, or (null) for all. */
export function libraryEntries(
  session: Session,
  ids: readonly string[] | null,
): { readonly value: readonly LibraryEntry[] | null } {
  return requestLocalized(
    session,
    async () => (await session.request({ type: 'library', ids })).entries,
  );
}

/** The URL of a scenario's first frame. */
export function startHash({ modelId, id }: Pick<LibraryEntry, 'modelId' | 'id'>): string {
  return `#/${modelId}/${id}/0`;
}
