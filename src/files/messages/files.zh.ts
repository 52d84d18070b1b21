import type { Translation } from '#i18n/messages';
import type { files as english } from './files';

/** Chinese of files.ts. */
export const files: Translation<typeof english> = {
  cannotOpen: (name, cause) => `无法打开 ${name}：${cause}。`,
  cannotOpenAt: (name, line, column, cause) =>
    `无法打开 ${name}（第 ${line} 行第 ${column} 列）：${cause}。`,
  cannotOpenAtLine: (name, line, cause) => `无法打开 ${name}（第 ${line} 行）：${cause}。`,
  causeInField: (field, cause) => `在“${field}”处，${cause}`,
  fieldMissing: (field) => `缺少字段“${field}”`,
  pastedText: '粘贴的文本',
  nothingChanged: '没有做任何更改。',
  moreProblems: (count) => `后面还有 ${count} 个问题。`,
  untitledRun: '未命名的运行',
  untitledPlaylist: '未命名的讲座',

  empty: '内容为空',
  unreadable: '这是一个文件夹，或者已无法读取',
  tooLarge: (mebibytes) => `大小超过了 ${mebibytes} MiB 的上限。请选择较小的文件`,
  notText: '这不是文本文件。如果是压缩包，请先解压',
  unsupportedEncoding: (encoding) => `文件的编码是 ${encoding}。请另存为 UTF-8`,
  invalidInEncoding: (encoding) => `这些字节不是有效的 ${encoding}。请重新保存为 UTF-8`,
  unknownEncoding: '这段文本的编码不是 UTF-8、UTF-16 或 Windows-1252。请将文件另存为 UTF-8',
  unknownKind:
    '这不是 isrscope 文件。课程是带有 ```run 代码块的 Markdown。在 JSON 中，运行含有“commands”，课程含有“steps”，讲座则含有“items”',
  otherKind: (given, expected) => `格式是“${given}”，而不是“${expected}”`,
  newerFormat: (format, known) =>
    `“${format}”需要更新版本的 isrscope。请更新 isrscope 或重新加载页面，然后重试。当前版本可读取 ${known}`,
  damagedWork:
    '这份保存的成果不完整或已损坏。请重新复制文件，或在原来的浏览器中再次选择“保存我的全部成果”',

  endsEarly: '文本提前结束。请检查是否缺少右括号',
  wrongQuotes: '键和字符串必须使用半角双引号（"）',
  unquotedText: (text) => `“${text}”不是有效的 JSON。请给键和字符串加上双引号`,
  invalidNumber: (text) => `“${text}”不是有效的数字`,
  keyExpected: (found) => `此处应为带双引号的键，而不是“${found}”`,
  valueExpected: (found) => `此处应为一个值，而不是“${found}”`,
  colonExpected: (found) => `“${found}”之前缺少冒号`,
  commaExpected: (found) => `“${found}”之前缺少逗号或右括号`,
  textAfterEnd: (found) => `最后一个右括号之后还有“${found}”`,
  unclosedComment: '这条注释缺少结尾的 */',
  unclosedString: '这个字符串在本行内缺少结尾的引号',
  invalidEscape: '这个字符串含有无效的转义序列。反斜杠应写作 \\\\',
  controlCharacter: '这个字符串含有控制字符。制表符应写作 \\t',
  unexpected: (found) => `此处不应出现“${found}”`,
  nestedTooDeeply: (levels) => `括号嵌套超过了 ${levels} 层`,
  duplicateKey: (key, earlier, line) =>
    `键“${key}”与第 ${line} 行的“${earlier}”重复。请删除其中一个`,

  unknownField: (known) => `没有这个字段。此处可用的字段有 ${known}`,
  misspelledField: (likely) => `没有这个字段。你要写的可能是“${likely}”`,
  invalidKafkaVersion: '必须是 0.10 或更新的 Kafka 版本，例如 3.9',
  unknownChoice: (given, known) => `“${given}”不是以下值之一：${known}`,
  misspelledChoice: (given, likely) => `无法识别“${given}”。你要写的可能是“${likely}”`,
  objectExpected: (example) => `此处应为一个对象。请写成 ${example}`,
  settingGivenTwice: (field) => `这项设置已由“${field}”给出。请删除其中一个`,
  replicationFactorAdvice:
    '没有这个字段。每个 broker 都有一个副本，请写 "brokers": 3，或者像 "kafka": {"replicas": [1, 2]} 这样列出更少的副本',
  partitionsAdvice:
    '这项设置属于主题，例如 "kafka": {"topics": [{"name": "orders", "partitions": 3}]}',
  fieldAdvice: (example) => `这项设置的写法如 "kafka": {${example}}`,
  commandAdvice: (example) => `这项设置要用命令修改，例如 ${example}`,
  clientSettingAdvice: (list, setting) =>
    `这项设置属于客户端，例如 "clients": {"${list}": [{"client": "app", "config": {"${setting}": …}}]}`,
  settingNotModelled: (modelled) =>
    `模拟器没有模拟这项设置，请删除它。已模拟的 broker 设置有 ${modelled}`,
  acksAdvice:
    '没有这个字段。请在每条写入命令中给出 acks，例如 {"type": "produce", "acks": 1, "values": ["a"]}',
  unquotedRecordValue: '记录的值必须是带双引号的字符串或 null',
};
