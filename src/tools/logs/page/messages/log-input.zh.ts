import type { Translation } from '#i18n/messages';
import type { logInput as english } from './log-input';

/** Chinese of log-input.ts. */
export const logInput: Translation<typeof english> = {
  intro: '看看你的分区发生了什么、原因何在，以及哪个 broker 可以重启。',
  pasteLabel: '粘贴错误消息、broker 日志或 kafka-topics --describe 的输出，或把文件拖到这里',
  pasteFirst: '请先粘贴文本，或选择文件。',
  placeholder: (sample) => `例如：\n${sample}`,
  readButton: '解读',
  filesButton: '选择文件…',
  folderButton: '选择文件夹…',
  clusterExampleLink: '示例：整个集群',
  exampleLink: '示例：单个分区',
  privacy: '任何内容都不会离开你的浏览器。',
  privacyDetail: '日志只在这台电脑上读取，也不会被保存。',
  clearButton: '重新开始',
  pastedText: (position) => (position === 1 ? '粘贴的文本' : `粘贴的文本 ${position}`),

  usableTitle: '哪些命令的输出可以解读？',
  usableIntro:
    '以下内容可以任意混合，支持 Kafka 0.10 到 4.x。完整的日志文件以及 .gz、.zip、.tar 和 .tar.gz 文件都可以，来自 Docker、kubectl、journald 或日志搜索的输出也可以。',
  forDescribe: '现在有什么问题，哪个 broker 可以重启',
  forKcat: '用 kcat 得到同样的信息',
  forLogs: '发生了什么：来自每个 broker 和 controller 的日志',
  forDump: '按顺序列出每次变更：来自 KRaft 集群的元数据日志',

  reading: '正在读取…',
  cancelButton: '取消',
  counts: (recognised, unrecognised) => `已识别 ${recognised} 行，未识别 ${unrecognised} 行。`,
  nothingRecognised: '这份输入中没有任何一行包含本页能解读的 Kafka 副本复制信息。',
  noPartitions: '输入中还没有任何分区的 leader 或 ISR。请添加 describe 输出或更多日志。',
  alreadyRead: '这份输入已经读取过了。',
  noFiles: '文件夹中没有文件。',
  folderFailed: '无法读取该文件夹。请检查权限，或改为选择其中的文件。',
  readFailed: '读取失败。请重试；如果文件很大，请减少文件数量。',
  notKept: '日志从不保存，因此这个 URL 已无法显示它们。请重新添加，或请发送者使用“分享”。',
  linkFailed: (reason) => `无法打开分享的事件：${reason}。请索取完整的链接，或索取事件文件。`,

  skippedFiles: (count) => `${count} 个文件被全部或部分跳过`,
  moreSkipped: (count) => `另有 ${count} 个未列出。`,
  binary: (file) => `${file} 不是文本文件。日志段请先用 kafka-dump-log 转储。`,
  longLines: (file) => `${file} 中有些行太长，不可能是日志行。其余部分已读取。`,
  unsupportedArchive: (file) => `${file} 是本页无法打开的压缩包。请先解压。`,
  nestedArchive: (file) => `${file} 是压缩包中的压缩包。请先解压外层压缩包。`,
  encrypted: (file) => `${file} 已加密。请用密码解压该 zip 文件，再选择文件夹。`,
  unsupportedMethod: (file) => `${file} 使用了本页无法读取的打包方式。请先解压，再选择文件夹。`,
  brokenLink: (file) =>
    `${file} 是一个链接，它指向的文件不在压缩包中。请用会跟随链接的 tar -h 或 zip -r 重新打包。`,
  tooManyMembers: (file) => `${file} 中的条目太多，只读取了前面的部分。请先解压，再选择文件夹。`,
  expandsTooFar: (file) => `${file} 解压后超过大小限制，只读取了开头部分。要全部读取，请先解压。`,
  damagedArchive: (file) => `${file} 不完整或已损坏，无法全部读取。请重新复制或打包。`,
  unreadable: (file) => `无法读取 ${file}。它可能在你选择之后发生了变化。`,
  observationsLimit: '日志行太多，后面的已被忽略。请按主题或时间过滤日志。',
  partitionsLimit: '分区太多，部分已被忽略。请按主题过滤输入。',
  brokersLimit: 'Broker 太多，部分输入已被忽略。请一次只读取一个集群。',
  historyLimit: '部分历史太长，只保留了最近的事件。',
  quotedTextLimit: '后面的事件只显示文件和行号，不显示该行的内容。',
  brokerEventsLimit: 'Broker 事件太多，后面的已被忽略。',
  dumpPeriodLimit:
    '日志中有些状态不在元数据转储的范围内，因此没有显示。要查看它们，请不带转储单独读取日志。',
  unrecognisedLines: '未识别的行',
  unrecognisedNote: (shown, total) =>
    `共 ${total} 行，显示其中 ${shown} 行。疑似配置值或密码的内容已省略。`,
  onlyDamaged: '这份输入包含关于 Kafka 副本复制的行，但无法按原样使用。',
};
