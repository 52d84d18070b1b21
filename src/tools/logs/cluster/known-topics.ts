/** Who depends on the topics that Kafka and its usual companions keep for themselves. All write with acks=all. */
const USERS = [
  [/^__consumer_offsets$/, 'consumerGroups'],
  [/^__transaction_state$/, 'transactions'],
  [/^_schemas$/, 'schemaRegistry'],
  [/connect.*[-_.](?:offsets|configs|status)$/, 'connect'],
] as const;

export type TopicUsers = (typeof USERS)[number][1];

/** The users that suffer if these topics cannot be written. */
export function usersOf(topics: Iterable<string>): TopicUsers[] {
  const names = [...new Set(topics)];
  return USERS.flatMap(([name, users]) => (names.some((topic) => name.test(topic)) ? users : []));
}
