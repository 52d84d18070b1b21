import { number } from '../../../../../i18n/format';
import { messages } from '../../../../../i18n/messages';

/** What affected partitions have in common, what that suggests, and what else would fit. */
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
  absentInZone: (zone: string) =>
    `All of these brokers are in zone ${zone}, which suggests that the zone or its network failed.`,
  absentSuggests: (size: number) =>
    `${size === 1 ? 'It is' : 'They are'} probably down or fenced. A recent restart or a failed disk would fit too.`,
  absentAndOffline:
    'The output lists the replicas there as offline or lacks the broker, so a broker or its log directories are down.',

  follower: (broker: number) => `The missing follower is broker ${broker}.`,
  followerSuggests: (broker: number) =>
    `That points to broker ${broker} itself: a slow or failed disk, long pauses, or its network.`,
  followerOtherwise: 'Catching up after an outage or a restart would fit too.',
  leader: (leader: number) =>
    `All are led by broker ${leader}, and different followers are missing.`,
  leaderSuggests: (leader: number) =>
    `That points to the leader: with a slow disk or long pauses, broker ${leader} removes healthy followers.`,
  leaderOtherwise: 'A fault in the leader’s network would fit too.',
  pair: (leader: number, follower: number) =>
    `All are led by broker ${leader}, and the missing follower is broker ${follower}.`,
  pairBothWays: (brokers: string) => `In each, one of ${brokers} leads and the other is missing.`,
  pairBothWaysSuggests: 'That points to the network between the two, in both directions.',
  pairBothWaysOtherwise:
    'A firewall rule, or a certificate that one of them rejects, would fit too.',
  pairSuggests: (follower: number, leader: number) =>
    `That points to the link from broker ${follower} to broker ${leader}.`,
  pairOtherwise: (follower: number) =>
    `A stuck fetcher thread on broker ${follower} would fit too, since it has separate ones for each leader.`,
  zone: (zone: string, brokers: string) =>
    `All missing followers are in zone ${zone}, on ${brokers}.`,
  zoneSuggests: 'That points to the zone’s network.',
  zoneOtherwise: 'Shared storage, or a restart of the zone’s brokers, would fit too.',
  directory: (directory: string, broker: number) =>
    `All missing replicas are in the log directory ${directory} of broker ${broker}.`,
  directorySuggests: 'That points to a full or failed disk.',
  directoryOtherwise: 'A disk that is only slow would fit too.',
  topic: (topic: string) => `All belong to the topic ${topic}.`,
  topicSuggests: 'That points to a burst of writes to this topic.',
  topicOtherwise: 'A replication throttle that was left behind would fit too.',
  notCaughtUp: (brokers: string) => `${brokers} were away earlier, and may not have caught up yet.`,
  notCaughtUpOtherwise: 'If the count does not fall, a throttle or a slow leader would fit too.',
  nothingInCommon:
    'No broker, zone, log directory or topic stands out, which fits a cluster-wide overload or several separate faults.',

  consumerGroups:
    'While __consumer_offsets is affected, some consumer groups cannot commit offsets.',
  transactions: 'While __transaction_state is affected, some transactions cannot begin or commit.',
  schemaRegistry: 'While _schemas is affected, Schema Registry cannot register schemas.',
  connect:
    'One of the topics is named like Kafka Connect’s own, so connectors may be unable to save their state.',
});
