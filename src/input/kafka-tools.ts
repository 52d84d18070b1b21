/** Kafka's command-line tools across its versions, for every command that isrscope suggests. */

/** The first release that has each. */
export const SINCE = {
  consumerGroups: '0.9',
  configs: '0.9',
  /** kafka-consumer-groups.sh takes --bootstrap-server without --new-consumer. */
  groupsWithBroker: '0.10.1',
  brokerApiVersions: '0.10.2',
  logDirs: '1.0',
  /** A fetcher's log lines name the follower and the leader. */
  fetcherPrefix: '1.0',
  /** kafka-topics.sh takes --bootstrap-server. */
  topicsWithBroker: '2.2',
  underMinIsr: '2.3',
  allGroups: '2.3',
  leaderElection: '2.4',
  /** kafka-configs.sh takes --bootstrap-server for topics, and --all. */
  topicConfigsWithBroker: '2.5',
  listReassignments: '2.6',
  /** And KRaft. */
  topicIds: '2.8',
  /** kafka-leader-election.sh takes --command-config, and --admin.config is deprecated (KIP-1147). */
  electionCommandConfig: '4.2',
} as const;

export type Feature = keyof typeof SINCE;

/** Whether a release such as `3.7.1` or `7.4.0-ccs` has it. An unknown release is taken to be a recent one. */
export function has(release: string | null, feature: Feature): boolean {
  return release === null || rankOf(release) >= rankOf(SINCE[feature]);
}

function rankOf(release: string): number {
  const [major = 0, minor = 0, patch = 0] = release.split('.').map((part) => parseInt(part, 10));
  const rank = (first: number, second: number): number => first * 10_000 + second * 100 + patch;
  if (!/-c(?:cs|e)$/.test(release)) return rank(major, minor);
  // Confluent Platform 5.x is Kafka 2.x, 6.0 is 2.6, 7.x is 3.x and 8.x is 4.x.
  return major <= 6 ? rank(2, major === 6 ? minor + 6 : minor) : rank(major - 4, minor);
}

export const viaBroker = (tool: string, options = ''): string =>
  `kafka-${tool}.sh --bootstrap-server HOST:9092 ${options}`.trimEnd();

export const viaZooKeeper = (tool: string, options = ''): string =>
  `kafka-${tool}.sh --zookeeper HOST:2181 ${options}`.trimEnd();

export function describeTopics(release: string | null, options = ''): string {
  const via = has(release, 'topicsWithBroker') ? viaBroker : viaZooKeeper;
  return via('topics', `--describe ${options}`);
}

/** Through ZooKeeper, it prints only what a topic overrides. */
export function describeTopicConfigs(release: string | null, options = ''): string {
  const topics = `--entity-type topics ${options}`;
  return has(release, 'topicConfigsWithBroker')
    ? viaBroker('configs', `--describe --all ${topics}`)
    : viaZooKeeper('configs', `--describe ${topics}`);
}
