import type { Translation } from '#i18n/messages';
import type { drillTexts as english } from './drill-texts';

export const drillTexts: Translation<typeof english> = {
  'under-replicated-at-night.title': '凌晨三点，分区副本不足',
  'under-replicated-at-night.note': '有些写入慢了几秒钟。',
  'under-replicated-at-night.clue': (place) =>
    `${place} 的指标中断了，systemd 显示它的进程已失败。告警来自其他 broker，因为只有 leader 才统计副本不足的分区。`,
  'under-replicated-at-night.fix': '启动这个 broker，不要动其他 broker。',

  'leaders-have-moved.title': 'Leader 换了位置',
  'leaders-have-moved.note': '有些写入比平时慢得多。',
  'leaders-have-moved.clue': (place) =>
    `${place} 仍在运行，但它的 OfflineLogDirectoryCount 为 1。只有该目录中的副本离开了 ISR。`,
  'leaders-have-moved.fix':
    '先报修磁盘，再重启 broker。Broker 只在启动时才会重新使用日志目录。在 KRaft 中，更换过的磁盘要在重启之前用 kafka-storage.sh format 格式化。',

  'many-short-isrs.title': '许多 ISR 不完整',
  'many-short-isrs.note': '有些写入慢了几秒钟。',
  'many-short-isrs.clue': (place) =>
    `${place} 的指标在同一秒中断，两台机器都无法访问。它们所在的可用区没有其他 broker。`,
  'many-short-isrs.fix': '报修这个可用区。在此之前，再重启任何 broker 都会让分区的副本过少。',

  'a-latency-spike.title': '延迟突增',
  'a-latency-spike.note': '有些写入比平时慢得多。',
  'a-latency-spike.clue': (place) =>
    `${place} 的指标中断了，但 systemd 显示它的进程仍在运行。指标恢复后，它的运行时间没有归零。`,
  'a-latency-spike.fix': '等待。Broker 会自行恢复并重新加入。之后查看它的垃圾回收日志。',

  'paged-again.title': '又被告警叫醒',
  'paged-again.note': '还没有人投诉。',
  'paged-again.clue': (place) =>
    `只有 ${place} 不在 ISR 中。它的日志里有一次受控关闭和一次启动，运行时间已归零。所有分区仍接受写入。`,
  'paged-again.fix': '等待。每次重启都会造成副本不足，直到该 broker 追上为止。',

  'writes-are-rejected.title': '写入被拒绝',
  'writes-are-rejected.note': '有一个服务无法写入。',
  'writes-are-rejected.clue': (place) =>
    `${place} 没有副本不足的分区，但每个分区都低于下限。该 topic 有两个副本，而 min.insync.replicas 是 3。从 Kafka 3.7 起，下限才不会超过副本数。`,
  'writes-are-rejected.fix': '调低该 topic 的 min.insync.replicas，或给它增加副本。',

  'a-long-wait.title': '漫长的等待',
  'a-long-wait.note': '一项维护任务现在本该完成了。',
  'a-long-wait.clue': (place) =>
    `一个副本正在迁往 ${place}，而限流速率低于该分区的写入速率。新副本永远追不上。`,
  'a-long-wait.fix':
    '加上 --additional 和数倍于写入速率的限流重新运行迁移，之后再用 --verify 运行一次。取消迁移也能消除告警，但副本仍需迁移。',

  'a-burst-of-errors.title': '错误集中爆发',
  'a-burst-of-errors.note': '两个服务的写入都出过问题。',
  'a-burst-of-errors.clue': (place) =>
    `${place} 的日志显示它们相隔几秒先后受控关闭，FencedBrokerCount 超过了 1。前一个 broker 还没恢复，下一个就停止了。`,
  'a-burst-of-errors.fix':
    '启动仍处于停止状态的 broker。下次停止每个 broker 之前，先等到没有副本不足的分区。',

  'one-topic-is-stuck.title': '一个 topic 卡住了',
  'one-topic-is-stuck.note': '有一个服务的部分记录写不进去。',
  'one-topic-is-stuck.clue': (place) =>
    `离线分区唯一有资格当 leader 的是 ${place}，而它的进程已失败。另一个副本已恢复运行，但缺少它停机期间确认的记录。`,
  'one-topic-is-stuck.fix':
    '启动 Elr 和 LastKnownElr 中列出的每一个 broker。Unclean 选举更快，但会丢失那些记录。',

  'writes-are-slow.title': '写入很慢',
  'writes-are-slow.note': '有些写入比平时慢得多。',
  'writes-are-slow.clue': (place) =>
    `多个 leader 报告了问题，它们缺的都是同一个 follower：${place}。这个 broker 在运行，也没有离线目录，所以是它太慢了。`,
  'writes-are-slow.fix': '报修这个 follower 的磁盘。之后它会自行追上。',

  'requests-time-out.title': '请求超时',
  'requests-time-out.note': '有些写入比平时慢得多。',
  'requests-time-out.clue': (place) =>
    `所有不完整的 ISR 的 leader 都是 ${place}，它失去了全部 follower。这些 follower 与其他 leader 保持同步，所以慢的是 leader。`,
  'requests-time-out.fix': '报修这个 leader 的磁盘。重启 follower 没有用。',

  'a-replica-stays-out.title': '一个副本一直不同步',
  'a-replica-stays-out.note': '有些写入比平时慢得多。',
  'a-replica-stays-out.clue': (place) =>
    `所有不完整的 ISR 都涉及同一个 leader 和同一个 follower：${place}。它们与其他 broker 的配合都正常。MaxLag 保持为 0，因为无法拉取的 follower 不知道自己落后了。`,
  'a-replica-stays-out.fix': '报修两者之间的链路。',
};
