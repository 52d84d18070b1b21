import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findSettings } from './findings';
import { resolveSettings } from './read-settings';

const FOLDER = new URL('samples/', import.meta.url);
const contents = (name: string) => readFileSync(new URL(name, FOLDER), 'utf8');

const PREFIXES: Record<string, (line: string, index: number) => string> = {
  'as it is': (line) => line,
  'with CRLF': (line) => `${line}\r`,
  'quoted in an e-mail': (line) => `> > ${line}`,
  'from cat -n': (line, index) => `${String(index + 1).padStart(6)}\t${line}`,
  'from grep -Hn': (line, index) => `conf/a.txt:${index + 1}:${line}`,
  'after a sentence': (line, index) => (index === 0 ? `Here is what we run\n${line}` : line),
};

describe.each(readdirSync(FOLDER).filter((name) => !name.endsWith('.expected.json')))(
  '%s',
  (name) => {
    const { uncertain = [], ...expected } = JSON.parse(
      contents(name.replace(/\.\w+$/, '.expected.json')),
    ) as { uncertain?: string[] };

    test.each(Object.entries(PREFIXES))('%s', (_form, change) => {
      const text = contents(name).split('\n').map(change).join('\n');
      const { settings, alternatives, problems } = resolveSettings(findSettings(text));
      expect(settings).toMatchObject(expected);
      expect(Object.keys(alternatives)).toEqual(expect.arrayContaining(uncertain));
      expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
    });
  },
);
