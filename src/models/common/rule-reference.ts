/** What the rules reference says about one rule. */
export interface RuleEntry {
  /** A short name, shown in Why. */
  readonly name: string;
  /** The rule in one to three sentences. */
  readonly statement: string;
  /** Where the rule comes from: a class or method of the real program, a KIP or a JIRA ticket. */
  readonly sources: readonly [string, ...string[]];
}

/** A model's rules by topic and id. Ids must be unique across all models, because they appear in URLs. */
type RuleTopics = Readonly<Record<string, Readonly<Record<string, RuleEntry>>>>;

/** One model's part of the rules reference. */
export interface RuleReference {
  readonly title: string;
  readonly introduction: string;
  readonly topics: RuleTopics;
}

/** The ids that have an entry in a reference. */
export type RuleIdOf<Reference extends RuleReference> = {
  [Topic in keyof Reference['topics']]: keyof Reference['topics'][Topic];
}[keyof Reference['topics']];

/** The entries of a reference with their ids, in order. */
export function rulesOf({ topics }: RuleReference): readonly (readonly [string, RuleEntry])[] {
  return Object.values(topics).flatMap((rules) => Object.entries(rules));
}
