import * as v from 'valibot';

/** Null if the text is missing or damaged. */
export function parseSaved<Value>(
  text: string | null,
  schema: v.GenericSchema<unknown, Value>,
): Value | null {
  const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  return success ? output : null;
}

/** Empty if the text is missing or damaged. */
export function fieldsOf(text: string | null): Record<string, unknown> {
  return parseSaved(text, v.record(v.string(), v.unknown())) ?? {};
}

/** Joins lists of words that are separated by spaces, and drops repeated words. */
export function joinWords(...lists: readonly (string | null)[]): string {
  return [...new Set(lists.flatMap((list) => list?.split(' ') ?? []))].join(' ');
}
