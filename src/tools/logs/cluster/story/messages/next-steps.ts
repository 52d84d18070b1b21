import { messages } from '#i18n/messages';

/** What each suggested command is for. */
export const nextSteps = messages('next-steps', {
  underReplicated: 'List the partitions that are under-replicated now.',
  belowMinIsr: 'List the partitions that are below min.insync.replicas now.',
  offline: 'List the partitions that have no leader now.',
  describeAll: 'Show the leaders, replicas and ISRs of all partitions.',
  describeTopic: (topic: string) => `Show the leaders, replicas and ISRs of ${topic}.`,
  topicSettings: (topic: string) => `Show the settings of ${topic}.`,
  topicOverrides: (topic: string) => `Show the settings that ${topic} overrides.`,
  liveBrokerIds: 'List the brokers that are up.',
  diskLines: (brokers: string) => `On ${brokers}, look for disk errors.`,
  liveBrokers: 'List the brokers that are up, with their zones.',
  logDirectories: (brokers: string) => `Show the log directories of ${brokers}, with any errors.`,
  fetcherLines: (follower: number, leader: number) =>
    `On broker ${follower}, look for errors in fetching from broker ${leader}.`,
  reassignments: 'List the reassignments in progress.',
  consumerGroups: 'Look for consumer groups whose offset is beyond the end of a log.',
  preferredElection:
    'Move leadership to the preferred leaders. Recent writes with acks=1 can be lost in the move.',
  uncleanElection: (partition: string) =>
    `As a last resort, if no in-sync or eligible replica of ${partition} can come back, elect one that is not in sync. Kafka takes the first running replica in the list, even if its log is empty, so check that log first. This can lose acknowledged records, up to all of them.`,
  lowerMinIsr: (topic: string) =>
    `As a last resort, accept writes to ${topic} with fewer copies. One more failure can then lose acknowledged records, so set it back afterwards.`,
  clearsElr:
    'The change also clears the topic’s eligible leader replicas (ELR), so if a leader fails, they can no longer replace it in a clean election.',
  inParts: (count: string) =>
    `A KRaft controller rejects more than ${count} elections in one request, so list at most that many partitions in each file, as in {"partitions": [{"topic": "orders", "partition": 0}]}.`,
  secured: (option: string) => `On a secured cluster, add ${option} FILE.`,
  securedInAnyVersion: (version: string) =>
    `On a secured cluster, add --admin.config FILE, or from Kafka ${version} on, --command-config FILE.`,
  before: (version: string, command: string) => `Before Kafka ${version}, use: ${command}`,
  needs: (version: string) => `This needs Kafka ${version} or later.`,
  looks: 'Read-only',
  changes: 'Changes the cluster',
  losesData: 'Can lose data',
  truncatedLines:
    'On each broker, list the truncations, any of which may have removed committed records. A missing “below high watermark” warning proves nothing, because a broker that crashed knows only its last checkpoint of the high watermark.',
});
