import type { Translation } from '#i18n/messages';
import type { logOverview as english } from './log-overview';

/** Chinese of log-overview.ts. */
export const logOverview: Translation<typeof english> = {
  answerYes: '可以',
  answerNo: '不可以',
  answerIf: (size) => `仅当 min.insync.replicas 不超过 ${size}`,
  answerStartIt: '请先恢复',
  safeReason: '只停止一个 broker 时，每个分区都仍有足够的同步副本。',
  conditionalReason: (size) => `最小的 ISR 将有 ${size} 个成员。`,
  offlineReason: (partitions) => `它是 ${partitions} 唯一的同步副本，重启会使其离线。`,
  blocksWritesReason: (partitions) => `${partitions} 的 acks=all 写入会被拒绝。`,
  outOfSyncReason: '这里没有 ISR 会收缩，但重启会推迟正在进行的追赶。',
  andOtherPartitions: (name, count) => `${name} 和另外 ${count} 个分区`,
  restartScope: (count) =>
    `这只适用于一次重启一个 broker，且只依据这里 ${count} 个分区最后的状态。请在重启前 describe 所有主题。`,
  restartAssumes: (minimum) =>
    `这里假定 broker 配置 min.insync.replicas=${minimum} 适用于每个主题。`,
  minIsrUnconfirmed: (partitions) =>
    `${partitions} 当前的 min.insync.replicas 未得到证实，因为各行不一致，或只有命令给出了该值。请去掉旧的输入，解读 kafka-topics --describe 和 kafka-configs --describe 的新输出。`,
  rivalRow: (partition, state, replicas) =>
    `${partition}：${state}${replicas === '' ? '' : `，副本 ${replicas}`}`,
  needsOutput: (command) =>
    `日志不能说明当前状态。要了解哪个 broker 可以重启，请在 broker 的时区下运行以下命令并添加其输出：date '+%F %T'; ${command}`,
  findMinIsr: (command) => `要确定 min.insync.replicas，请添加 ${command} 的输出。`,
  addBrokerSettings: '它只显示主题覆盖的配置，因此还请添加各 broker 的 server.properties。',
  olderTopics: (version) =>
    `在 Kafka ${version} 之前，kafka-topics 要用 --zookeeper HOST:2181 代替 --bootstrap-server。`,
  olderConfigs: (version, command) =>
    `在 Kafka ${version} 之前，请添加各 broker 的 server.properties 以及 ${command} 的输出。`,
  answerIfNecessary: '仅在必要时',
  neededReason: (partitions) => `${partitions} 的写入可能已经在失败，重启会推迟其恢复。`,
  worstCase: '输入无法确定这一点，以下是最坏的情况。',
  unavoidable: (partitions) =>
    `即使 ISR 完整，${partitions} 也没有多余的副本，因此重启计划只给出警告，而不是等待。`,
  disputed: (count) =>
    `最后一份 describe 或 kcat 输出与其他日志行在 ${count} 个分区上不一致，因此显示较差的状态。`,
  restartDisputed: '最后一份 describe 或 kcat 输出与其他行不一致，因此本建议以较差者为准。',
  answerYesAsOf: (time) => `可以（截至 ${time}）`,
  answerUnknown: '未知',
  unknownReason: '输入无法证明重启是安全的。',
  alsoNeedsMinimum: (size) => `即使在最好的情况下，也需要 min.insync.replicas 不超过 ${size}。`,
  awaitedReason: (partitions) => `${partitions} 的 leader 选举正在等待它。`,
  disableUncleanFirst: (partitions) =>
    `对于 ${partitions}，无法确认那里的副本处于同步状态。启动之前，请为所有含离线分区的 topic 禁用 unclean 选举，否则已确认的记录可能丢失。`,
  awaitsLastKnownLeader: (partitions) =>
    `${partitions} 没有已知完整的副本。即使最后已知的 leader 恢复，已确认的记录也可能丢失。`,
  leaderlessReason: (partitions) => `可能需要它的副本来恢复 ${partitions}。`,
};
