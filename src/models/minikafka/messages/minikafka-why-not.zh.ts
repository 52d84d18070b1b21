import type { Translation } from '#i18n/messages';
import type { miniKafkaWhyNot as english } from './minikafka-why-not';

export const miniKafkaWhyNot: Translation<typeof english> = {
  outside: (broker, reasons) => `broker ${broker} 不同步（${reasons}）`,
  notRefreshed: (broker) => `broker ${broker} 已同步，但 ISR 尚未重新计算`,
  heldBack: (brokers) => `高水位在等待 ${brokers} 拉取`,
  notRecomputed: '所有同步副本都已前进，但高水位尚未重新计算',
  allCommitted: '所有记录都已提交，所以高水位无法前进',
  writeWaits: (brokers, offset) => `写入在等待 ${brokers} 到达偏移量 ${offset}`,
  notChecked: '所有副本都有这次写入，但请求尚未重新检查',
  fetchRound: '执行一轮拉取',
  fetchOrRejoin: (broker) => `执行一轮拉取，或让 broker ${broker} 重新加入`,
  refresh: '刷新 ISR',
  produce: '再发送一条记录',
};
