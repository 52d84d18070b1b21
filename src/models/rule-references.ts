import type { RuleIdOf } from './common/rule-reference';
import { kafkaRules } from './kafka/rule-reference';
import { miniKafkaRules } from './minikafka/rule-reference';

/** The rules of every model. */
export const RULE_REFERENCES = [kafkaRules, miniKafkaRules] as const;

/** The id of any model's rule. */
export type RuleId = RuleIdOf<typeof kafkaRules> | RuleIdOf<typeof miniKafkaRules>;
