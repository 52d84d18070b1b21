import { messages } from '#i18n/messages';

/** The advice on restarts. */
export const logOverview = messages('log-overview', {
  answerYes: 'Yes',
  answerNo: 'No',
  answerIf: (size: number) =>
    `Only if min.insync.replicas is ${size === 1 ? '1' : `at most ${size}`}`,
  answerStartIt: 'Bring it back',
  safeReason:
    'Every partition keeps enough in-sync replicas, as long as only one broker is stopped.',
  conditionalReason: (size: number) =>
    `The smallest ISR would have ${size} ${size === 1 ? 'member' : 'members'}.`,
  offlineReason: (partitions: string) =>
    `It is the only in-sync replica of ${partitions}, which would go offline.`,
  blocksWritesReason: (partitions: string) =>
    `Writes with acks=all would be rejected for ${partitions}.`,
  outOfSyncReason: 'No ISR here would shrink, but a restart delays any catching up.',
  andOtherPartitions: (name: string, count: string, size: number) =>
    `${name} and ${count} other ${size === 1 ? 'partition' : 'partitions'}`,
  restartScope: (count: string, size: number) =>
    `This advice is for one broker at a time, and only for the ${size === 1 ? 'partition' : `${count} partitions`} here as last seen. Describe all topics just before you restart.`,
  restartAssumes: (minimum: number) =>
    `It assumes that the broker setting min.insync.replicas=${minimum} applies to every topic.`,
  minIsrUnconfirmed: (partitions: string) =>
    `The present min.insync.replicas of ${partitions} is not proven, because lines disagree or only a command gives it. Read new output of kafka-topics --describe and kafka-configs --describe without the older input.`,
  rivalRow: (partition: string, state: string, replicas: string) =>
    `${partition} has ${state}${replicas === '' ? '' : `, with replicas ${replicas}`}`,
  needsOutput: (command: string) =>
    `Logs do not show the current state. To see which broker can be restarted, run this in the brokers’ time zone and add its output: date '+%F %T'; ${command}`,
  findMinIsr: (command: string) => `To confirm min.insync.replicas, add the output of ${command}.`,
  addBrokerSettings:
    'It shows only what topics override, so add the brokers’ server.properties too.',
  olderTopics: (version: string) =>
    `Before Kafka ${version}, kafka-topics takes --zookeeper HOST:2181 instead of --bootstrap-server.`,
  olderConfigs: (version: string, command: string) =>
    `Before Kafka ${version}, add the brokers’ server.properties and the output of ${command}.`,
  answerIfNecessary: 'Only if necessary',
  neededReason: (partitions: string) =>
    `A restart delays the recovery of ${partitions}, where writes may be failing already.`,
  worstCase: 'The input does not settle this, so here is the worst case.',
  unavoidable: (partitions: string) =>
    `Even a full ISR has no replica to spare in ${partitions}, so the restart plan warns of this instead of waiting.`,
  disputed: (count: string, size: number) =>
    `The last describe or kcat output and the other lines disagree on ${count} ${size === 1 ? 'partition' : 'partitions'}, so the worse state is shown.`,
  restartDisputed:
    'The last describe or kcat output and the other lines disagree, so this advice follows the worse of the two.',
  answerYesAsOf: (time: string) => `Yes, as of ${time}`,
  answerUnknown: 'Unknown',
  unknownReason: 'The input does not prove that a restart is safe.',
  alsoNeedsMinimum: (size: number) =>
    `At best, it is safe if min.insync.replicas is ${size === 1 ? '1' : `at most ${size}`}.`,
  awaitedReason: (partitions: string) => `The election of a leader for ${partitions} waits for it.`,
  disableUncleanFirst: (partitions: string) =>
    `For ${partitions}, the replicas there are not known to be in sync. Before you start any broker, disable unclean elections for every topic with an offline partition, or acknowledged records can be lost.`,
  awaitsLastKnownLeader: (partitions: string) =>
    `No replica of ${partitions} is known to be complete. Even if the last known leader returns, acknowledged records can be lost.`,
  leaderlessReason: (partitions: string) =>
    `The replicas there may be needed to end the outage of ${partitions}.`,
});
