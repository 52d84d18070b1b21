import type { Translation } from '../../../../i18n/messages';
import type { chapter as english } from './chapter';

export const chapter: Translation<typeof english> = {
  whatItIs:
    'MiniKafka 用少量 Python 代码实现了 Kafka 的核心思想，供读者对照配套的书阅读。第 6 章讲同步副本集合（ISR）、acks=all 和 leader epoch。在这里，你可以逐步观察同样的规则，并改变事情的走向。',
  notKafka:
    'MiniKafka 的行为并不总是与 Kafka 相同。最重要的是：它的新 leader 会截断自己的日志，而 Kafka 的不会。',
  courseLink: '要学习 Kafka 本身，请从课程开始。',

  experimentHeading: '实验',
  experimentSetup:
    '两个 broker 保存一个分区。min.insync.replicas 为 2，follower 连一条记录也不允许落后。',
  experimentShrink: 'Broker 2 缺少一条记录，ISR 收缩到只剩 leader。',
  experimentReject: 'acks=all 的写入被拒绝，错误为 NOT_ENOUGH_REPLICAS。',
  experimentRecover: 'Broker 2 拉取到这条记录，重新加入 ISR。',
  experimentFence:
    'Broker 2 被提升为 leader，带旧 epoch 的写入被拒绝，错误为 FENCED_LEADER_EPOCH。',
  runExperiment: '运行实验',

  exercisesHeading: '练习',
  exercisesIntro: '让题目描述的情况在集群中真正发生，就算完成练习。每道题都有提示和参考答案。',
  exerciseOpen: (number) => `练习 ${number} · 尚未完成`,
  exerciseSolved: (number) => `练习 ${number} · 已完成`,

  differencesHeading: 'MiniKafka 与 Kafka 的区别',
  versusLink: '在“MiniKafka 与 Kafka 对比”中并排查看两个模型',
  differencesIntro:
    '两者都有 leader、ISR、高水位和 leader epoch；在两者中，失败的写入都可能仍留在日志里。但请不要把下面这些规则套用到真实集群上。',
  topicColumn: '方面',
  minikafkaColumn: '在 MiniKafka 中',
  kafkaColumn: '在 Kafka 4 中',
  electionTopic: 'Leader 选举',
  electionInMiniKafka:
    '由你手动提升一个 broker。新 leader 把日志截断到高水位，并成为 ISR 中唯一的成员。',
  electionInKafka: '由 controller 选出 leader。新 leader 保留全部日志，存活的成员仍留在 ISR 中。',
  truncationTopic: '日志分歧',
  truncationInMiniKafka:
    'follower 只在日志比 leader 长时才截断。长度相同而记录不同的日志不会被发现。',
  truncationInKafka: 'follower 与 leader 比较 leader epoch，并在两者出现分歧的位置截断日志。',
  acksTopic: 'acks=all 等待什么',
  acksInMiniKafka: '写入等待追加时在 ISR 中的那些副本，即使它们后来离开了 ISR。写入永不超时。',
  acksInKafka: '写入等待高水位，因此移除慢的 follower 就可能让它完成。写入可能超时。',
  belowMinimumTopic: 'ISR 小于最小值',
  belowMinimumInMiniKafka:
    '等待中的写入立即以 NOT_ENOUGH_REPLICAS_AFTER_APPEND 失败。高水位仍会推进。',
  belowMinimumInKafka:
    '高水位停止推进，连 acks=1 的记录也不可见。等待中的写入通常以 REQUEST_TIMED_OUT 失败。',
  leavingTopic: '离开 ISR',
  leavingInMiniKafka: '上次拉取太久、落后的记录太多，或者低于高水位，follower 都会离开 ISR。',
  leavingInKafka:
    'follower 超过 replica.lag.time.max.ms 没有追上，或者它的 broker 被 controller 隔离，就会离开 ISR。没有按记录条数的限制。',
  rejoiningTopic: '重新加入 ISR',
  rejoiningInMiniKafka: '适用同样的三个条件，变更立即生效。',
  rejoiningInKafka:
    'follower 必须到达高水位和当前 leader epoch 的起点，之后还需要 controller 接受这次变更。',
  fencingTopic: '隔离',
  fencingInMiniKafka: '写入可以携带 leader epoch，旧的 epoch 会被 FENCED_LEADER_EPOCH 拒绝。',
  fencingInKafka:
    '生产请求不携带 leader epoch。FENCED_LEADER_EPOCH 拒绝的是 Fetch、AlterPartition 等其他请求。',
  retriesTopic: '幂等重试',
  retriesInMiniKafka: '重复的批次立即成功，即使还没有任何 follower 拥有它。',
  retriesInKafka: '使用 acks=all 时，重复的批次要等原批次提交之后才会成功。',
  clusterTopic: '集群',
  clusterInMiniKafka: '一个进程持有全部副本和唯一的高水位。follower 只在你下命令时才拉取。',
  clusterInKafka:
    '各个 broker 独立发生故障，并持续拉取。每个 broker 有自己的高水位，得知变更也有延迟。',

  scenariosHeading: '本章的场景',
};
