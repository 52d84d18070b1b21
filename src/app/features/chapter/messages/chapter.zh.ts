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
    '在 Kafka 中，leader 选举、日志截断、acks=all 等待的对象以及 ISR 成员资格的规则都不一样。请不要把 MiniKafka 的规则套用到真实集群上。',

  scenariosHeading: '本章的场景',
};
