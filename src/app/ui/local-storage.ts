/** Preferences in localStorage. A browser may block or lose them, so the user's work belongs in `saved-work`. */
import { ownName } from '#base/input/this-file';

let isDisabled = false;

/** What is kept for a tab survives its reloads, and no other tab sees it. */
type Scope = 'browser' | 'tab';

/** Throws if the browser blocks storage. */
function opened(scope: Scope = 'browser'): Storage | null {
  if (isDisabled) return null;
  return scope === 'tab' ? sessionStorage : localStorage;
}

/** From now on nothing is read or kept here: for a page inside another one, before anything else asks. */
export function disableStorage(): void {
  isDisabled = true;
}

/** What is kept under a name; null: nothing, or the browser refuses. */
export function readSaved(name: string, scope?: Scope): string | null {
  try {
    return opened(scope)?.getItem(ownName(name)) ?? null;
  } catch {
    return null;
  }
}

/** Keeps a text under a name. False where the browser refused. */
export function writeSaved(name: string, text: string, scope?: Scope): boolean {
  try {
    opened(scope)?.setItem(ownName(name), text);
    return opened(scope) !== null;
  } catch {
    return false;
  }
}

/** Forgets what is kept under a name. */
export function removeSaved(name: string, scope?: Scope): void {
  try {
    opened(scope)?.removeItem(ownName(name));
  } catch {
    // What a browser refuses to read, it cannot show either.
  }
}

/** The names that begin so, under which something is kept. */
export function savedNames(start: string): readonly string[] {
  try {
    return Object.keys(opened() ?? {})
      .filter((name) => name.startsWith(ownName(start)))
      .map((name) => name.slice(ownName('').length));
  } catch {
    return [];
  }
}
