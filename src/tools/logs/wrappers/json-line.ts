import { lastTimeIn, timeOfField } from '../text/time';
import { withoutColours } from './colours';
import { TEXT_FIELDS, TIME_FIELDS } from './fields';

const OBJECT_START = /\{\s?"/;
const TEXT_KEY = new RegExp(String.raw`"(?:${TEXT_FIELDS.join('|')})"\s?:`);

interface Unwrapped {
  /** May have several lines. */
  readonly text: string;
  readonly time: number | null;
}

/** The text of a line of JSON logging, which may follow a prefix. Null for any other line, and for other JSON. */
export function unwrapJson(line: string): Unwrapped | null {
  if (!line.includes('{') || !TEXT_KEY.test(line)) return null;
  const start = line.search(OBJECT_START);
  if (start < 0 || line.lastIndexOf('\n', start) >= 0) return null;
  const fields = parseObject(line.slice(start, line.lastIndexOf('}') + 1));
  if (fields === null) return null;
  const text = TEXT_FIELDS.map((name) => fields[name]).find((value) => typeof value === 'string');
  if (text === undefined) return null;
  const trace = fields['stack_trace'] ?? fields['exception'];
  const time = TIME_FIELDS.reduce<number | null>(
    (found, name) => found ?? timeOfField(fields[name]),
    null,
  );
  return {
    text: withoutColours(typeof trace === 'string' ? `${text.trimEnd()}\n${trace}` : text),
    time: time ?? lastTimeIn(line.slice(0, start)),
  };
}

/** Null if the text is not a complete JSON object. */
export function parseObject(text: string): Readonly<Record<string, unknown>> | null {
  if (!text.endsWith('}')) return null;
  try {
    return JSON.parse(text) as Record<string, unknown>;
  } catch {
    return null;
  }
}
