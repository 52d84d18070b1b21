import names from 'virtual:rule-names';
import { messages } from '../../../i18n/messages';

/** The name of every rule by id. The English names are written in each model's rule-reference.ts. */
export const ruleNames = messages('rule-names', names);
