/** Where attempts are kept. What the browser does not save stays in memory, so that it can still be handed in. */
import { SvelteMap } from 'svelte/reactivity';
import { untrack } from 'svelte';
import * as v from 'valibot';
import { readSaved, writeSaved } from '../../../app/ui/local-storage';

const unsaved = new SvelteMap<string, string>();

export function hasUnsavedWork(): boolean {
  return unsaved.size > 0;
}

export function readWorkText(key: string): string | null {
  return untrack(() => unsaved.get(key)) ?? readSaved(key);
}

/** Null if nothing valid is kept. */
export function readWork<Value>(
  key: string,
  schema: v.GenericSchema<unknown, Value>,
): Value | null {
  const text = readWorkText(key);
  const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  return success ? output : null;
}

export function writeWork(key: string, value: unknown): void {
  writeWorkText(key, JSON.stringify(value));
}

export function writeWorkText(key: string, text: string): void {
  if (writeSaved(key, text)) unsaved.delete(key);
  else unsaved.set(key, text);
}
