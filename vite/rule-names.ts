import type { Plugin } from 'vite';
import { rulesOf } from '../src/models/common/rule-reference.ts';
import { RULE_REFERENCES } from '../src/models/rule-references.ts';

const ID = 'virtual:rule-names';

/** Provides the rules' names by id, so that Why can show them without loading the statements and sources. */
export function ruleNames(): Plugin {
  const names = RULE_REFERENCES.flatMap(rulesOf).map(([id, { name }]) => [id, name]);
  return {
    name: 'rule-names',
    resolveId: (id) => (id === ID ? `\0${ID}` : null),
    load: (id) =>
      id === `\0${ID}` ? `export default ${JSON.stringify(Object.fromEntries(names))};` : null,
  };
}
