/** The reverse of yaml.ts. */
import type * as v from 'valibot';
import { parseDocument } from 'yaml';
import type { Command } from '#sim/core/command';
import { anyCommand } from '#sim/models/command-schema';
import { isObject, type Fields } from '#sim/core/fields';
import { shapeOf } from '../normalize';
import { writeCommand } from './commands';
import { bare, lineFieldsOf, isTime, lineName } from './line-shape';
import { isPublic } from './private-text';
import { timeText } from './quantity';
import { readValidLine } from './read-line';
import { quoted } from './words';
import { readsBack, writeLine } from './write-line';
import { isLineOf, readYaml } from './yaml';

/** A field's value for {@link writeYaml}. An object with sentences or with lists of its own stays YAML. */
export function nodeValueOf(schema: v.GenericSchema, value: unknown, name: string): unknown {
  const inner = bare(schema);
  const shape = shapeOf(inner);
  if (inner === anyCommand) return writeCommand(value as Command);
  if (shape.type === 'array' && Array.isArray(value)) {
    const items = value.map((item) => nodeValueOf(shape.item, item, name));
    const isOneLine = items.length === 1 && isObject(value[0]) && typeof items[0] === 'string';
    return isOneLine ? items[0] : items;
  }
  if (typeof value === 'number' && isTime(name)) return timeText(value);
  if (!isObject(value) || !isLineOf(inner)) return value;
  const fields = lineFieldsOf(inner, null);
  if (
    !fields.some((field) => ['label', 'headline', 'question', 'task', 'text'].includes(field.name))
  ) {
    const line = writeLine(inner, value);
    if (
      line !== '' &&
      !/^[\w.-]+ *[:=]/.test(line) &&
      readsBack(value, () => readValidLine(inner, line, ''))
    )
      return line;
  }
  const entries = Object.entries(value).map(([key, each]) => {
    const field = fields.find((one) => one.name === key);
    return field === undefined
      ? [key, each]
      : [lineName(key), nodeValueOf(field.schema, each, key)];
  });
  return Object.fromEntries(entries);
}

/** The lines of a YAML block. A list of names or numbers takes one line. */
export function writeYaml(fields: Fields, indent = ''): readonly string[] {
  return Object.entries(fields).flatMap(([name, value]) => {
    const key = /^(?!(null|true|false)$)[a-z][\w.-]*$/i.test(name) ? name : quoted(name);
    const short = inline(value, (text) => [`${key}: ${text}`], { [name]: value });
    if (short !== null) return `${indent}${key}: ${short}`;
    if (!Array.isArray(value))
      return [`${indent}${key}:`, ...writeYaml(value as Fields, `${indent}  `)];
    const items = value.flatMap((item: unknown) => {
      const own = inline(item, (text) => ['a:', `- ${text}`], { a: [item] });
      const [first = '', ...rest] =
        own === null && isObject(item) ? writeYaml(item, `${indent}    `) : [own ?? flowJson(item)];
      return [`${indent}  - ${first.trimStart()}`, ...rest];
    });
    return [`${indent}${key}:`, ...items];
  });
}

/** A value on one line, without quotes if both our reader and GitHub's read `place` as `whole`. Null if it needs several. */
function inline(
  value: unknown,
  place: (text: string) => readonly string[],
  whole: Fields,
): string | null {
  if (isObject(value)) return Object.keys(value).length === 0 ? '{}' : null;
  const text = flowText(value);
  const lines = place(text ?? '');
  const isPlain =
    text !== null &&
    isPublic(text) &&
    !/[^\S ]|[\p{Cc}\u200b\u2060`*~]/u.test(text) &&
    readsBack(
      whole,
      () =>
        readYaml(
          lines.map((each) => ({ text: each, line: 1 })),
          1,
        ).value,
    ) &&
    readsBack(whole, () => parseDocument(lines.join('\n')).toJS());
  return isPlain ? text : Array.isArray(value) ? null : quoted(value);
}

/** Null for a list with objects, or with commands, which read better one below the other. */
function flowText(value: unknown): string | null {
  if (!Array.isArray(value)) return isObject(value) ? null : String(value);
  const items = value.map(flowText);
  return items.some((item) => item === null || /^wait |=|"/.test(item))
    ? null
    : `[${items.join(', ')}]`;
}

/** The reader straightens curly quotes between brackets. */
function flowJson(value: unknown): string {
  return quoted(value).replace(/[“”„‘’]/g, (mark) => `\\u${mark.charCodeAt(0).toString(16)}`);
}
