import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ruleNames } from './common/messages/rule-names';
import { ruleName, rulesOf } from './common/rule-reference';
import { RULES as KAFKA_RULES } from './kafka/rule-catalogue';
import { RULE_REFERENCES } from './rule-references';

const entries = RULE_REFERENCES.flatMap(rulesOf);
const names = new Map(entries.map(([id]) => [id, ruleName(id)]));

/** Every source file, with its path below src/. */
const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((path) => /\.(ts|svelte)$/.test(path))
  .map((path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(`src/${path}`, 'utf8') }));
const modelFiles = files.filter(
  ({ path }) => path.startsWith('models/') && !/\.test\.ts$|\/testing\//.test(path),
);

describe('the rules reference', () => {
  it('has each id once, and a name for no other id', () => {
    expect(entries.map(([id]) => id).toSorted()).toEqual(Object.keys(ruleNames()).toSorted());
  });

  it.each(RULE_REFERENCES)('gives each rule of $title a name of its own', (reference) => {
    const own = rulesOf(reference).map(([id]) => ruleName(id));
    expect(own).toEqual([...new Set(own)]);
  });

  it('states each rule in one to three sentences', () => {
    const wrong = entries.filter(
      ([, { statement }]) => !statement.endsWith('.') || statement.split('. ').length > 3,
    );
    expect(wrong).toEqual([]);
  });

  it('has an entry for every id that the code or its comments mention', () => {
    const prefixes = new Set(entries.flatMap(([id]) => /^[A-Z]+(?=-)/.exec(id) ?? []));
    const mention = new RegExp(`\\b(?:${[...prefixes].join('|')})-\\d+(?:\\.\\d+)*`, 'g');
    const mentions = files.flatMap(({ path, text }) =>
      [...text.matchAll(mention)].map(([id]) => ({ path, id })),
    );
    expect(mentions.length).toBeGreaterThan(entries.length);
    expect(mentions.filter(({ id }) => !names.has(id))).toEqual([]);
  });
});

describe('the models', () => {
  it('cite rules through their typed catalogues, never as a literal', () => {
    const literal = /(?:because\(\s*|\brule: )['"`]/;
    expect(modelFiles.filter(({ text }) => literal.test(text)).map(({ path }) => path)).toEqual([]);
  });

  it('start each rule file with the current names of the rules that it cites', () => {
    const ruleFiles = modelFiles.filter(({ path }) => /^models\/\w+\/rules\//.test(path));
    expect(ruleFiles.length).toBeGreaterThan(0);
    for (const { path, text } of ruleFiles) {
      const header = [...text.matchAll(/^\/\/ - (\S+) (.+) \(/gm)];
      if (text.includes('RULES.')) expect(header, path).not.toEqual([]);
      for (const [, id = '', name] of header) expect(name, `${path}: ${id}`).toBe(names.get(id));
    }
  });

  it('cite every rule in the Kafka catalogue', () => {
    const code = modelFiles
      .filter(({ path }) => path.startsWith('models/kafka/'))
      .map(({ text }) => text)
      .join('\n');
    const unused = Object.keys(KAFKA_RULES).filter(
      (key) => !new RegExp(`RULES\\.${key}\\b`).test(code),
    );
    expect(unused).toEqual([]);
  });
});
