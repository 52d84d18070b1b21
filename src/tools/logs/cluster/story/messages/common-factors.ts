import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

/** What affected partitions have in common. */
export const commonFactors = messages('common-factors', {
  manyBrokers: (count: number) => `${number(count)} brokers`,
  missingFollowers: (brokers: string, size: number) =>
    `The missing ${size === 1 ? 'follower is' : 'followers are'} on ${brokers}.`,

  absent: (brokers: string, size: number) =>
    `${brokers} ${size === 1 ? 'is' : 'are'} not in the ISR of any partition that has a leader.`,
  absentInLogs: (brokers: string) =>
    `The missing replicas are on ${brokers}, and no line shows a return after the fencing or shutdown.`,
  missingAfterDiskFailure: (brokers: string) =>
    `The missing replicas are on ${brokers}, where a log directory failed. Repair the directory, and restart the broker once that is safe for its other partitions. In KRaft, a replaced disk needs kafka-storage.sh format before the restart.`,
  listedAsFailed: (directory: string, broker: number) =>
    `kafka-log-dirs reports an error for ${directory} on broker ${broker}.`,
  absentAndOffline:
    'The output lists the replicas there as offline or lacks the broker, so a broker or its log directories are down.',

  directory: (directory: string, broker: number) =>
    `All missing replicas are in the log directory ${directory} of broker ${broker}.`,
  topic: (topic: string) => `All belong to the topic ${topic}.`,

  consumerGroups:
    'While __consumer_offsets is affected, some consumer groups cannot commit offsets.',
  transactions: 'While __transaction_state is affected, some transactions cannot begin or commit.',
  schemaRegistry: 'While _schemas is affected, Schema Registry cannot register schemas.',
  connect:
    'One of the topics is named like Kafka Connect’s own, so connectors may be unable to save their state.',
  leader: (leader: number) => `All are led by broker ${leader}.`,
  zone: (zone: string) => `All missing followers are in zone ${zone}.`,
  findOutWhy: (brokers: string) =>
    `Find out why replicas on ${brokers} are not in sync. If the number of under-replicated partitions is falling, wait.`,
  bringBack: (brokers: string, size: number) =>
    `Check whether ${brokers} ${size === 1 ? 'is' : 'are'} running and can reach the other nodes, and bring ${size === 1 ? 'it' : 'them'} back if not.`,
});
