import type { Translation } from '#i18n/messages';
import type { alertMethod as english } from './alert-method';

export const alertMethod: Translation<typeof english> = {
  title: '从告警到原因',
  belief: '发出告警的 broker 就是出故障的 broker。',
  summary:
    'Leader 上报的是它缺少的副本，所以告警往往来自健康的 broker。在重启任何东西之前，先确认有活跃的 controller，再依次检查：不上报指标的 broker、最近的重启、离线的日志目录、不完整的 ISR 的共同点，最后是配置。',
  practice: '在演练中练习这个方法',
  silentQuestion: '有活跃的 controller，且每个 broker 都在上报指标吗？',
  silentAdvice:
    'ActiveControllerCount 的总和必须为 1。没有活跃的 controller 时，leader 和 ISR 都不会变更，所以要先恢复 controller。接着看 Uptime 有没有中断。宕机或暂停的 broker 什么也不上报，所以告警总是来自其他 broker。然后运行 systemctl status。状态为 failed 可能是崩溃，也可能是退出码为 143 的正常停止，看 broker 日志的末尾即可区分；进程未激活（inactive）说明是有人停止了它，应查看还有哪些 broker 重启过；进程在运行却没有指标可能是无法连通，也可能是暂停，后者通常会自行恢复。如果一个可用区的机器都无法访问，就是该可用区宕机或断网了。',
  restartedQuestion: '最近一分钟有 broker 重启过吗？',
  restartedAdvice:
    '只有重启才会让 Uptime 归零。如果只有一个 broker 正常关闭后正在启动，等待即可。如果有多个，且 FencedBrokerCount 大于 1，就是滚动重启没有等待。',
  directoryQuestion: '有日志目录离线吗？',
  directoryAdvice:
    '看 OfflineLogDirectoryCount，或运行 kafka-log-dirs.sh --describe。磁盘故障的 broker 可以继续运行，此时它只离开部分 ISR。需要先修复，再重启。只有当磁盘上的分区在其他 broker 上都有 leader 时，才能更换磁盘。在 KRaft 中，更换过的磁盘要在重启之前用 kafka-storage.sh format 格式化。',
  missingQuestion: '不完整的 ISR 有什么共同点？',
  missingAdvice:
    '运行 kafka-topics.sh --describe --under-replicated-partitions。如果多个 leader 缺同一个正在运行的 follower，请检查这个 follower：它可能缓慢、无法连通、已被隔离、被限流或仍在追赶。如果一个 leader 缺全部 follower，请检查这个 leader：它可能缓慢、无法连通或被限流。如果只有一个 leader 缺一个 follower，应怀疑两者之间的链路。完全无法拉取的 follower，其 MaxLag 保持为 0。',
  settingsQuestion: '如果所有 ISR 都完整，是配置的问题吗？',
  settingsAdvice:
    '在 kafka-topics.sh --describe 中比较 min.insync.replicas 和副本因子。在 Kafka 3.7 之前，下限更高会让所有 acks=all 写入被拒绝。然后运行 kafka-reassign-partitions.sh --list。限流过低时，迁移中的副本永远追不上。',
};
