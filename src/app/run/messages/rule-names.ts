import { messages } from '#i18n/messages';
import { rulesOf } from '#models/common/rule-reference';
import { RULE_REFERENCES } from '#models/rule-references';

/** The name of every rule by id. The English names are written in each model's rule-reference.ts. */
export const ruleNames = messages(
  'rule-names',
  Object.fromEntries(RULE_REFERENCES.flatMap(rulesOf).map(([id, { name }]) => [id, name])),
);
