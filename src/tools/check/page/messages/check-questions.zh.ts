import type { Translation } from '#i18n/messages';
import type { checkQuestions as english } from './check-questions';

export const checkQuestions: Translation<typeof english> = {
  acksQuestion: '你的生产者使用哪种 acks？',
  replicasQuestion: '你的 topic 有多少个副本？',
  minIsrQuestion: '你的 topic 实际生效的 min.insync.replicas 是多少？',
  uncleanQuestion: '你的 topic 是否开启了 unclean leader 选举？',
  kafkaQuestion: '你的 broker 运行哪个 Kafka 版本？',
  elrQuestion: '是否开启了 Eligible Leader Replicas（ELR）？',
  zonesQuestion: '你的 broker 分布在几个可用区？',
  controllersQuestion: 'controller 是使用独立节点，还是运行在 broker 上？',
  idempotenceQuestion: '你的生产者是否幂等？',
  notShown: '你粘贴的文本无法确定这一项。',
  otherValues: '其他取值请在上方的列表中选择。',
  answerBeforeSharing: '请先回答再分享本页：链接会把假定值当作确定值显示。',
  findOut: '查询方法：',
  skip: (count) => `下一个问题（还有 ${count} 项）`,
  topicChecked: '主题',
  producerChecked: '生产者',
  leastSafe: (name, count) => `${name}（${count} 个中最不安全的）`,
  skippedKeys: (count) => `跳过的配置项（${count}）`,
};
