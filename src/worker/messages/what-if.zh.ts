import type { Translation } from '../../i18n/messages';
import { joined } from '../../i18n/characters';
import type { whatIf as english } from './what-if';

export const whatIf: Translation<typeof english> = {
  questionStep: '之前',
  faultStep: '变化',
  outcomeStep: '结果',
  after: (time) => `${time} 后`,
  producerWrites: (acks) => `生产者以 acks=${acks} 持续写入。`,
  faultsLast: '从这里开始，故障不会自行结束。',
  nothingLost: '没有丢失任何记录，也没有写入等待超过 1 s。',
  nothingMoreLost: '没有再丢失记录，也没有写入等待超过 1 s。',
  dependsOnTiming: (acks) => `使用 acks=${acks} 时，在别的时刻更换 leader 可能丢失记录。`,
  noLoss: '没有丢失已确认的记录。',
  beganEarlier: (time) => `在这个假设之前，写入已经等待了 ${time}。`,
  notRetried: (record) => `课程发送 ${record} 时不带重试。`,
  failedButKept: (record) => `失败只表示没有得到确认：${record} 仍在 leader 的日志中。`,
  earlier: (text) => `此前：${text}`,
  later: (time, text) => `${time} 后：${text}`,
  writesWait: (obstacle) => joined('写入在等待，因为', obstacle, '。'),
  consumerWaits: (obstacle) => joined('消费者读不到记录，因为', obstacle, '。'),
  repeats: '随后这些变化开始重复。',
  alsoPaused: (partitions) => `${partitions} 的写入也暂停了。`,
  alsoChanges: (partitions) => `这个假设还改变了 ${partitions} 的结果。`,
  spares: (partitions) => `这个假设使 ${partitions} 免受影响。`,
  alsoAffected: (partitions) => `${partitions} 的结果类似。`,
  alsoBlocked: (partitions) => `${partitions} 的写入排在同一生产者对其他分区的写入之后等待。`,
  sameWithout: '如果不做任何修复，即使没有这个假设，写入的结果也一样。',
  without: (outcome) => `如果没有这个假设，也不做任何修复：${outcome}`,
  notPossible: '这一步不可能发生这种情况',
  chooseAnother: '请选择别的问题。',
  computing: '正在计算答案…',
};
