import type { Translation } from '#i18n/messages';
import type { logDoubts as english } from './log-doubts';

/** Chinese of log-doubts.ts. */
export const logDoubts: Translation<typeof english> = {
  missingPartitions: (topic, absent, expected) =>
    `输出中缺少 ${topic} 的 ${expected} 个分区中的 ${absent} 个。`,
  rowsCutOff: (topic, count) => `${topic} 有 ${count} 行被截断。`,
  unnamedTopic: '另一个主题',
  missingTopics: (absent, expected) => `输出中缺少 ${expected} 个主题中的 ${absent} 个。`,
  noHeader:
    '有些行没有附带主题的分区数（例如使用了 --under-replicated-partitions 之类的过滤条件），因此可能缺少分区。',
  filtered: '该命令只选择了部分主题或分区，而重启也会影响其余分区。',
  laterLogs: '无法证明某些日志行早于输出：它们的时间更晚、缺少时间，或时区可能不同。',
  knownMessage: '某条错误或告警可能比输出更新。',
  possibleChange: '某一行表明可能有 broker 已停止或主题已更改，而输出未必反映了这一点。',
  unknownLine: '有一行未被识别，它可能表明输出已过时或不完整。',
  dismissed: '你已排除对未识别行的疑问，因此本结论忽略了所有这些行。',
  seeLine: (line, file) => `见“${file}”的第 ${line} 行。`,
  emptyFile: (file) => `${file} 是空的，因此写入它的命令可能已失败。`,
  unnamedFile: '有一个文件',
  printDate: "若要与日志一起解读，请先在 broker 的时区下运行 date '+%F %T'。",
  severalIds: (topic) => `${topic} 有多个 id，因此输入来自多个集群，或该主题曾被重新创建。`,
  failedDirectory:
    'kafka-log-dirs 报告有日志目录发生故障，且没有可证明更新的输出显示该 broker 已回到其 ISR。',
  toolFailed: '工具出错或被中断，因此其输出可能不完整。',
  damagedLines: '有些关于副本复制的行无法使用。',
  unreadInput: '部分输入被跳过或未被使用。',
  partlyShared: '这个事件只包含所读分区中的一部分。',
  unchecked: '这个事件没有说明其输出是否完整、是否最新。',
  lateTrouble: (partitions) => `可能比输出更新的行报告了 ${partitions} 的问题。`,
  notDescribed: (partitions) =>
    `日志提到了 ${partitions}，但没有任何输出描述它。如果该主题已被删除，请添加 controller.log。`,
  mayLackTopic: '有一行日志可能涉及任何输出都未描述的主题。',
  ifDeleted: '如果该主题已被删除，请添加 controller.log。',
  impossible: (partitions) => `${partitions} 的 leader、ISR 和副本互相矛盾。`,
  rivals: (partitions) =>
    `多份输出对 ${partitions} 的描述不一致，也没有时间表明哪份更新。其中一份可能已过时，因此以最差的为准。`,
  remedy: (command) => `要确定答案，请不带过滤条件运行 ${command}，并单独解读其完整输出。`,
  noPartitionNumber: (position) =>
    `${position} 处的行是已知的 Kafka 消息，但没有分区编号。请保留编号，例如 orders-0。`,
  noBroker: (position) =>
    `${position} 处的行表明有日志目录发生故障，但没有指明 broker。请添加它之前的行。`,
  moreLines: (count) => `另有 ${count} 行也是如此。`,
  partlyOutdated: '各份输出包含的主题不同，因此只出现在较早输出中的主题可能已经变化或被删除。',
  truncated: (position) =>
    `文本似乎在固定宽度处折行或被截断（例如 ${position}），因此可能缺少事件。请使用原始文件。`,
  mayBeCut: (position) => `${position} 处的行结尾可能被截断。`,
  cutOff: (position) => `${position} 处的行似乎被截断、折行或改动过，无法完整读取。`,
  wrapped: (position) =>
    `文本似乎在 ${position} 处折行，该行无法完整读取。请关闭自动换行后重新复制。`,
  lateOutage: (brokers) =>
    `输入显示 ${brokers} 曾下线、重启或有日志目录故障，而输出可能尚未反映这一点，因此当前的 ISR 未知。`,
};
