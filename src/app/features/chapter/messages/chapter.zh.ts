import type { Translation } from '#i18n/messages';
import type { chapter as english } from './chapter';

export const chapter: Translation<typeof english> = {
  whatItIs:
    'MiniKafka 用少量 Python 代码实现了 Kafka 的核心思想，供读者对照配套的书阅读。第 6 章讲同步副本集合（ISR）、acks=all 和 leader epoch。在这里，你可以逐步观察同样的规则，并改变事情的走向。',
  notKafka:
    'MiniKafka 的行为并不总是与 Kafka 相同。最重要的是：它的新 leader 会截断自己的日志，而 Kafka 的不会。',
  courseLink: '要学习 Kafka 本身，请从教程开始。',

  experimentHeading: '实验',
  experimentSetup:
    '两个 broker 保存一个分区。min.insync.replicas 为 2，follower 连一条记录也不允许落后。',
  runExperiment: '运行实验',

  exercisesHeading: '练习',
  exercisesIntro: '让题目描述的情况在集群中真正发生，就算完成练习。每道题都有提示和参考答案。',
  exerciseOpen: (number) => `练习 ${number} · 尚未完成`,
  exerciseSolved: (number) => `练习 ${number} · 已完成`,

  differencesHeading: 'MiniKafka 与 Kafka 的区别',
  versusLink: '在“MiniKafka 与 Kafka 对比”中并排查看两个模型',
  differencesIntro:
    '在 Kafka 中，leader 选举、日志截断、acks=all 等待的对象以及 ISR 成员资格的规则都不一样。请不要把 MiniKafka 的规则套用到真实集群上。',

  scenariosHeading: '更多场景',
  objectivesHeading: '五个学习目标',
  'three-predicates': '根据滞后、时间和高水位，预测谁在 ISR 中',
  'two-ways-acks-all-fails': '分清 acks=all 是在追加之前还是之后失败的',
  'min-insync': '理解 min.insync.replicas 为什么离不开 acks=all',
  'fence-a-stale-leader': '追踪提升、leader epoch 的保存，以及过期请求的隔离',
  'restart-and-promote': '找出 MiniKafka 的故障转移与 Kafka 的区别',
};
