/** Compares output with what a release printed. Added fields and columns are allowed. */
import { deepStrictEqual } from 'node:assert';
import * as v from 'valibot';

/** Types such as `number|null`, a list of one shape, or fields. `FIELD?` may be null, and `FIELD??` also absent. */
export type Shape = string | [Shape] | { readonly [field: string]: Shape };

export function schemaOf(shape: Shape): v.GenericSchema {
  if (typeof shape === 'string')
    return v.custom((value) => shape.split('|').includes(typeOf(value)), `Expected ${shape}`);
  if (Array.isArray(shape)) return v.array(schemaOf(shape[0]));
  const fields: Record<string, v.GenericSchema> = {};
  for (const [key, inner] of Object.entries(shape)) {
    const schema = key.endsWith('?') ? v.nullable(schemaOf(inner)) : schemaOf(inner);
    fields[key.replaceAll('?', '')] = key.endsWith('??') ? v.optional(schema) : schema;
  }
  return v.object(fields);
}

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

/** Each row must begin with the released cells. It uses Node's assertion, since both test runners call it. */
export function expectCsv(actual: string, released: string): void {
  // Trimming also removes a byte order mark.
  const rowsOf = (text: string) =>
    text
      .trim()
      .split(/\r?\n/)
      .map((row) => `${row},`);
  const expected = rowsOf(released);
  deepStrictEqual(
    rowsOf(actual).map((row, at) => row.slice(0, expected[at]?.length)),
    expected,
  );
}
