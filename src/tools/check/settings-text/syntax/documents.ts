// Complete YAML, JSON and properties documents are parsed, so that anchors, services and resources have their real
// scope. Everything else is read line by line.

import { parseLines, type Pair } from 'dot-properties';
import { leadingValue } from './assignments';
import { RELEVANT, SECRET_KEY, type Entry, type Line } from './entry';
import { lineEntries } from './lines';
import { jsonTree, yamlTree, type Tree } from './tree';
import { SETTINGS_LIMITS } from '../limits';

const COST_OF_VALUE = 40;
const COMMAND = /^(?:command|args|entrypoint)$/;

/** Turns the parts of one text into entries, each with the parser that fits. Throws a RangeError at its bounds. */
export class Documents {
  private yamlLeft: number = SETTINGS_LIMITS.yamlCharacters;
  private expandedLeft: number = SETTINGS_LIMITS.expandedCharacters;

  entriesOf(lines: readonly Line[], path: readonly string[] = []): Entry[] {
    const text = lines.map((line) => line.text).join('\n');
    const lineAt = lineFinder(lines);
    const tree = this.parse(text);
    if (tree === null)
      return withComments(propertyEntries(text, path, lineAt) ?? lineEntries(lines, path), lines);
    return this.flatten(tree, path, lineAt).map((entry) => ({ ...entry, isParsed: true }));
  }

  private parse(text: string): Tree | null {
    const json = /^\s*(?:\{|\[\s*\{)/.test(text) ? jsonTree(text) : null;
    if (json !== null || text.length > this.yamlLeft) return json;
    if (!/^[ -]{0,40}["']?[\w.-]{1,200}["']?:(?:\s|$)/m.test(text) || /[{[]{40}/.test(text))
      return null;
    this.yamlLeft -= text.length + COST_OF_VALUE;
    return yamlTree(text);
  }

  private flatten(
    { value, offset }: Tree,
    path: readonly string[],
    lineAt: (offset: number) => number,
  ): Entry[] {
    this.expandedLeft -= COST_OF_VALUE + (typeof value === 'string' ? value.length : 0);
    if (this.expandedLeft < 0 || path.length > SETTINGS_LIMITS.depth)
      throw new RangeError('document too large');
    const last = path.at(-1) ?? '';
    if (value instanceof Map)
      return [...value].flatMap(([key, child]) =>
        this.flatten(child, [...path, key.slice(0, 250)], lineAt),
      );
    if (Array.isArray(value)) {
      if (!COMMAND.test(last))
        return value.flatMap((child, index) => this.flatten(child, [...path, `#${index}`], lineAt));
      const words = value.map((word) => (typeof word.value === 'string' ? word.value : ''));
      return this.flatten({ offset, value: words.join(' ') }, path, lineAt);
    }
    const line = lineAt(offset);
    const isItem = last.startsWith('#');
    const entry = {
      path: isItem ? path : path.slice(0, -1),
      key: isItem ? '' : last,
      value: value === '' ? null : value,
      line,
    };
    // A string may hold a whole file, a command or one assignment.
    const isText =
      value !== null &&
      /[=\n]|--|": ?|kafka_2/.test(value) &&
      (isItem || RELEVANT.test(value) || value.includes('kafka'));
    if (!isText || SECRET_KEY.test(last) || /^description$|last-applied/i.test(last))
      return [entry];
    const isBlock = value.includes('\n') && lineAt(offset + 4) > line;
    const inner = value
      .split('\n')
      .map((text, index) => ({ text, number: isBlock ? line + 1 + index : line }));
    return [
      { ...entry, value: /^\S+, /.test(value) ? leadingValue(value) : value },
      ...this.entriesOf(inner, path),
    ];
  }
}

/**
 * Only Java's properties spell an assignment like this: a dotted key in lower case, and a bare value. Source code has
 * spaces or an indent around `acks`, and its names have fewer dots or have capitals.
 */
const COMMENTED_PROPERTY =
  /^(?:\s*(%?[a-z][a-z-]*(?:\.[a-z-]+){2,12})\s*=\s*|\s*([a-z]+\.[a-z]+)=|(acks)=)[\w@.:,+-]+\s*(?:[#!]|\s\/\/|;\s*[^\s#/])/;

/** Marks the properties whose line goes on with a comment. A properties file has comments only on lines of their own. */
function withComments(entries: Entry[], lines: readonly Line[]): Entry[] {
  const commented = new Set(
    lines.flatMap(({ number, text }) => {
      const key = COMMENTED_PROPERTY.exec(text)?.slice(1).find(Boolean);
      return key === undefined ? [] : `${number} ${key}`;
    }),
  );
  return entries.map((entry) =>
    commented.has(`${entry.line} ${entry.key}`) ? { ...entry, hasComment: true } : entry,
  );
}

/** Null unless every line is one `key=value`. */
function propertyEntries(
  text: string,
  path: readonly string[],
  lineAt: (offset: number) => number,
): Entry[] | null {
  if (!/^\s*(?:[#!]|[%\w.-]+ *=)/.test(text)) return null;
  const pairs = parseLines(text, true).filter(
    (node): node is Required<Pair> => node.type === 'PAIR',
  );
  const isProperty = ({ key, value, range }: Required<Pair>) =>
    /^%?\w[\w.[\]-]{0,200}$/.test(key) &&
    text.slice(range[1], range[2]).includes('=') &&
    !/[=(]|--|[{[;,]$|kafka(?:_2|:\d+\.)/.test(value);
  if (!pairs.every(isProperty)) return null;
  return pairs.map(({ key, value, range }) => ({
    path,
    key,
    value: /^[\w.-]+:\d+:/.test(value) ? value : leadingValue(value.trim()),
    line: lineAt(range[0]),
  }));
}

/** From an offset in the joined lines to the number of its line. */
function lineFinder(lines: readonly Line[]): (offset: number) => number {
  let end = 0;
  const ends = lines.map(({ text }) => (end += text.length + 1));
  return (offset) => {
    let [low, high] = [0, lines.length - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle] ?? 0) > offset) high = middle;
      else low = middle + 1;
    }
    return lines[low]?.number ?? 1;
  };
}
