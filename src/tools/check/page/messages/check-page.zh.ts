import type { Translation } from '#i18n/messages';
import type { checkPage as english } from './check-page';

export const checkPage: Translation<typeof english> = {
  heading: '这个配置会丢数据吗？',
  unknownParameter: (parameter, known) =>
    `URL 中的参数 ${parameter} 无法识别，已被忽略。可用的参数有 ${known}。`,
  invalidParameter: (parameter, value, choices, used) =>
    `URL 把 ${parameter} 设为 ${value}，但它只能是 ${choices} 之一。检查改用 ${used}。`,
  minIsrAboveReplicas:
    'min.insync.replicas 大于副本数。从 Kafka 3.7 起，实际按副本数计算。更早的版本会拒绝所有 acks=all 的写入。',
  noWriteSucceeds: (minIsr, replicas, version) =>
    `任何写入都无法成功：min.insync.replicas 是 ${minIsr}，而副本因子是 ${replicas}，所以 Kafka ${version} 会拒绝所有 acks=all 的写入。请增加副本或调低这个下限。`,
  nothingToLose: '没有任何记录会得到确认，所以搜索结果不能说明是否安全。',
  dependentCount: (count) => `有 ${count} 项结论取决于你的回答。`,
  usePersistentStorage: '按持久存储检查',
  ephemeralCount: (count) => `没有持久存储时，另有 ${count} 种故障仍可能丢失记录。`,
  othersMayMatter: '起作用的配置可能不止各行提到的那些。',
  assumedValues: '写入情况、运行和更安全的配置都按上方显示的取值得出，其中包括不确定的取值。',
  searching: '正在搜索…',
  progressLabel: '搜索进度',
  rowsDone: (done, total) => `${done} / ${total}`,
  searchingFixes: '正在搜索更安全的配置…',
  cancelled: (done, total) => `搜索已取消，${total} 行中已检查 ${done} 行。其余的结果未知。`,
  failed: '搜索未能完成。请关闭其他标签页以释放内存，或重新加载页面。',
  searchingButton: '取消',
  cancelledButton: '继续',
  failedButton: '重试',
  lossCount: (count, total) => `${total} 种故障中有 ${count} 种可能丢失已确认的记录。`,
  unfinishedCount: (count, total) =>
    `${total} 种故障中有 ${count} 种的搜索达到了上限，仍有可能丢失。`,
  noLossAnywhere: '在每一行的搜索范围内都没有发现丢失。',
  method:
    '每一行都在一段短运行的每个时刻、每个 broker 上、以每种顺序尝试它的故障。“未发现丢失”只在该行的搜索范围内成立。',
  boundsSummary: '搜索范围与尝试过的运行次数',
  bounds: (records, faults, wait) =>
    `每次运行最多有 ${records} 条记录和 ${faults} 次故障。${wait} 内没有变化，集群就算已稳定。`,
  choices: (count) => `受影响的 broker 及其先后顺序共有 ${count} 种选法，搜索涵盖每一种。`,
  limitedInterruptions: (count) => `每次运行最多只有 ${count} 个动作发生在集群稳定之前。`,
  lateRepairs: '修复只在集群稳定之后尝试。',
  methodLimited: '副本这么多时，标有“部分时刻”的行只尝试一部分时刻。',
  effort: (runs, states) => `搜索尝试了 ${runs} 次运行，访问了 ${states} 个状态。`,
  meaning: (limit) =>
    `是否丢失，要等一切修复并稳定之后才判定。acks=0 时，成功的回调算作确认。没有任何发送等待超过 ${limit} 时，写入算作继续；故障期间能自行恢复的，算作暂停。`,
  modelLimits: '搜索运行的是一个使用 Kafka 默认超时的单分区模型，而不是你的集群。',
};
