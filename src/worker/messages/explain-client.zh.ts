import type { Translation } from '#i18n/messages';
import type { explainClient as english } from './explain-client';

export const explainClient: Translation<typeof english> = {
  nothingProduced: '生产者还没有发送任何记录。',
  whenAcknowledged: 'acks=1 时 leader 自己追加后就响应；acks=all 时它要等待同步副本。',
  latestRequest: (count) => `这是最新的一个生产请求。目前共发送了 ${count} 个请求。`,
  noLeader: '分区没有 leader，消费者无法从 leader 读取。',
  nothingVisible: '高水位是 0，消费者还看不到任何记录。',
  visibleBelow: (offset) => `消费者可以看到高水位（偏移量 ${offset}）以下的记录。`,
  whyNot: (reason, remedy) => `${reason}；请${remedy}。`,
};
