import type { kafkaRejections as english } from './kafka-rejections';
import type { Translation } from '#i18n/messages';

/** Chinese of kafka-rejections.ts. */
export const kafkaRejections: Translation<typeof english> = {
  noPartition: (partition) => `集群中没有分区 ${partition}`,
  noTimer: (timer) => `那里没有运行中的定时器“${timer}”`,
  sameEnds: '链路的两端不能相同',
  byItself: 'Kafka 集群会自己做这件事',
  theClient: '客户端',
  downAlready: (node) => `${node} 已经停机`,
  isPaused: (node) => `${node} 被冻结`,
  isDown: (node) => `${node} 已停机`,
  notPaused: (node) => `${node} 没有被冻结`,
  notDown: (node) => `${node} 没有停机`,
  noMessage: (message) => `没有在途的消息 ${message}`,
  cannotOvertake: (message) => `同一连接上更早发出的消息 ${message} 没有到达`,
  takesLater: (node) => `${node} 被冻结，恢复后才收下它`,
};
