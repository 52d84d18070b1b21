import type { Translation } from '#i18n/messages';
import type { versus as english } from './versus';

export const versus: Translation<typeof english> = {
  introduction:
    'MiniKafka 是一个小型教学模型，它的一些规则与 Kafka 正好相反。每个链接都会在两个模型中运行同一种情形，并在它们出现分歧的位置打开。',
  failoverHeading: '故障转移与重启',
  producersHeading: '生产者',
  isrHeading: 'ISR 成员资格',
  watermarkHeading: '高水位与故障检测',
  situationColumn: '情形',
  miniKafkaColumn: 'MiniKafka 模型',
  kafkaColumn: 'Kafka 4.x',
  commonGround:
    '两个模型在要点上一致：消费者只能读到高水位以下的记录，ISR 决定什么已提交，leader epoch 为各任 leader 排序，失败的写入仍可能留在日志中。',
  chapterLink: '前往 MiniKafka 章节',
};
