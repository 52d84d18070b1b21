import type { Translation } from '#i18n/messages';
import type { brokerLog as english } from './broker-log';

/** Chinese of broker-log.ts. */
export const brokerLog: Translation<typeof english> = {
  brokerFile: (file, broker) => `broker ${broker} 上的 ${file}`,
  controllerFile: (file) => `控制器上的 ${file}`,
  toolOutput: 'kafka-reassign-partitions.sh 的输出',
  producerLog: '生产者的日志',
  consumerLog: '消费者的日志',
  versionNote: (version) => `措辞与 Kafka ${version} 一致。主题、各个 ID、计数和日期是虚构的。`,
  notLogged: '在默认的 INFO 级别下，Kafka 不会为这个事件记录日志。',
  notABrokerEvent: '这个事件不发生在 broker 中，所以没有 broker 会记录它。',
  crash: '崩溃或暂停的进程不会记录任何日志。请留意它的日志中的空档，以及控制器随后记录的内容。',
  expansionNotLogged:
    'leader 不会在 INFO 级别记录扩大 ISR 的提议。控制器提交之后，新的 ISR 才会出现在它的日志中。',
  changeNotLogged:
    '控制器不会在 INFO 级别记录新的 leader 和 ISR。各 broker 应用这次变更时，它们才会出现在 broker 的日志中。',
  rejectionNotLogged: 'Kafka 只在 DEBUG 级别记录 AlterPartition 请求的这种结果。',
  shownWithOutcome: '在这个版本中，一行日志代表整个 ISR 变更。它显示在变更被存储或被拒绝的那一帧。',
  belowInfo: '在默认的 INFO 级别下，消费者不会写出这一行。',
  diskNotLogged:
    '在磁盘操作失败之前，Kafka 不会记录任何关于磁盘的日志。慢磁盘只能从它的影响看出来，例如 ISR 收缩。',
  notCovered: '这里没有这个事件的日志行，但真实集群可能会记录。',
};
