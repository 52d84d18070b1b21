/** Where attempts are kept. What the browser does not save stays in memory, so that it can still be handed in. */
import { SvelteMap } from 'svelte/reactivity';
import { untrack } from 'svelte';
import * as v from 'valibot';
import { readSaved, writeSaved } from '../../ui/local-storage';

const unsaved = new SvelteMap<string, string>();

export function hasUnsavedWork(): boolean {
  return unsaved.size > 0;
}

/** Null if nothing valid is kept. */
export function readWork<Value>(
  key: string,
  schema: v.GenericSchema<unknown, Value>,
): Value | null {
  const text = untrack(() => unsaved.get(key)) ?? readSaved(key);
  const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  return success ? output : null;
}

export function writeWork(key: string, value: unknown): void {
  const text = JSON.stringify(value);
  if (writeSaved(key, text)) unsaved.delete(key);
  else unsaved.set(key, text);
}
