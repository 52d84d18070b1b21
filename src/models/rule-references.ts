// The imports have extensions because the Vite configuration loads this file.
import type { RuleIdOf } from './common/rule-reference.ts';
import { kafkaRules } from './kafka/rule-reference.ts';
import { miniKafkaRules } from './minikafka/rule-reference.ts';

/** The rules of every model. In the app, only the rules page may import this; Why needs only the names. */
export const RULE_REFERENCES = [kafkaRules, miniKafkaRules] as const;

/** The id of any model's rule. */
export type RuleId = RuleIdOf<typeof kafkaRules> | RuleIdOf<typeof miniKafkaRules>;
