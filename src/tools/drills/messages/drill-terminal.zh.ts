import type { Translation } from '#i18n/messages';
import type { drillTerminal as english } from './drill-terminal';

export const drillTerminal: Translation<typeof english> = {
  help: [
    'Kafka 的工具。加上 --help 可查看选项。都不需要 --bootstrap-server。',
    '  kafka-topics.sh   kafka-configs.sh   kafka-log-dirs.sh',
    '  kafka-leader-election.sh   kafka-reassign-partitions.sh',
    'Broker：systemctl status   systemctl start|stop|restart kafka@2',
    '报修：repair disk 2   repair link 1 3   repair zone a',
    '时间：sleep 30',
    '文件：ls   cat FILE   echo TEXT > FILE   COMMAND | grep PATTERN',
  ].join('\n'),
  unknownCommand: (name, known) => `没有“${name}”这个命令。可用的命令有：${known}。`,
  flagsOf: (tool, known) => `在演练中，${tool} 有这些选项：${known}。`,
  unknownFlag: (tool, flag, known) => `在演练中，${tool} 没有“${flag}”。它的选项有：${known}。`,
  missingValue: (flag) => `请给 ${flag} 指定一个值。`,
  missingFlag: (flag) => `请加上 ${flag}。`,
  needsOneOf: (flags) => `请在这些选项中指定且只指定一个：${flags}。`,
  unknownValue: (flag, known) => `${flag} 的值必须是其中之一：${known}。`,
  unknownBroker: (name, known) => `没有 broker“${name}”。现有的 broker 是 ${known}。`,
  unknownTopic: (name, known) => `没有 topic“${name}”。现有的 topic 是 ${known}。`,
  unknownPartition: (topic, name, last) =>
    `Topic ${topic} 没有分区“${name}”。它的分区是 0 到 ${last}。`,
  unknownSetting: (name, known) => `演练中不能修改“${name}”。可以修改的有：${known}。`,
  notACount: (name) => `${name} 必须是不小于 1 的整数。`,
  notABoolean: (name) => `请把 ${name} 设为 true 或 false。`,
  onlyTopicsChange:
    '这次尝试只能修改 topic 的配置。要修改限流，请用同一个文件运行 kafka-reassign-partitions.sh --execute --additional --throttle BYTES。',
  someDefaults: '（Kafka 还有许多其他配置。演练只列出它能修改的配置。）',
  onlyDeletable: (name) =>
    `演练中只能删除 ${name}。要设置它，请运行 kafka-reassign-partitions.sh --execute 并加上 --throttle。`,
  unknownFile: (name) => `没有文件“${name}”。用 ls 列出文件，或用 echo 'TEXT' > FILE 写一个文件。`,
  malformedFile: (name, example) => `文件“${name}”必须是以下格式，且 broker 不能重复：${example}`,
  cancelRejected: 'Controller 拒绝了取消请求，因为原有的副本都不同步。',
  unclosedQuote: '有一个引号没有闭合。',
  unknownOperator: '每次只能运行一个命令。后面只能接“| grep PATTERN”或“> FILE”。',
  grepUsage: '请使用 COMMAND | grep PATTERN 或 grep PATTERN FILE。含空格的模式要加引号。',
  unknownPattern: (pattern) =>
    `演练中的 grep 无法识别“${pattern}”。请使用 "Leader: [13]" 这样的模式，或加上 -F 匹配纯文本。`,
  logsElsewhere: '终端里没有日志文件。请在“broker 日志”和“客户端日志”中查看和筛选。',
  systemctlUsage:
    '请使用 systemctl status，或 systemctl start、stop、restart 加上 kafka@2 这样的单元名。',
  repairUsage: '请说明要修什么，例如 repair disk 2、repair link 1 3 或 repair zone a。',
  sleepUsage: (most) => `请给 sleep 指定秒数，最多 ${most}。`,
  repaired: '运维团队在那里找到了故障，并已修复。',
  killed: (broker, seconds) => `kafka@${broker} 在 ${seconds} 秒内没有停止，所以被 systemd 杀死。`,
  nothingToRepair: '运维团队在那里没有找到故障。这次报修计为一次尝试。',
  timeIsUp: (minutes) => `演练的时钟在告警后 ${minutes} 分钟停止。请现在给出诊断。`,
};
