import type { why as english } from './why';
import type { Translation } from '../../../../i18n/messages';

/** Chinese of why.ts. */
export const why: Translation<typeof english> = {
  thisFrame: '这一帧',
  broker: (broker) => `broker ${broker}`,
  offsetOnBroker: (offset, broker) => `broker ${broker} 上的偏移量 ${offset}`,
  theHighWatermark: '高水位',
  theIsr: 'ISR',
  brokerAndTheIsr: (broker) => `broker ${broker} 与 ISR`,
  selectedRequest: (command) => `第 ${command} 条命令的请求`,
  aMessage: '一条消息',
  theController: 'controller',
  linkBetween: (one, other) => `${one} 与 ${other} 之间的链路`,
  theProducer: '生产者',
  theConsumer: '消费者',
  selectedMetadataRecord: (offset) => `元数据日志的记录 ${offset}`,
  selectedFetch: (follower, broker) => `broker ${follower} 在 broker ${broker} 处的拉取`,
  selected: '已选中：',
  clearSelection: '取消选择',
  noExplanation: (name) => `在这一帧，关于${name}没有可说的。`,
  rule: '规则：',
  comparisonsCaption: (name) => `${name}：它比较了什么`,
  detailsName: '细节',
  decidedAtFrame: (frame) => `在第 ${frame} 帧决定`,
  causedByFrame: (cause) => `起因在第 ${cause} 帧`,
  expectedViolation: (finding) => `这条不变量在此被违反，这正是本场景要演示的。${finding}`,
  violation: (finding) => `这条不变量在此被违反。${finding}`,
  replayStepEvents: (count) => `← 逐个查看这一步之前的 ${count} 个事件`,
  brokerLogSummary: '在真实 broker 的日志中',
  holds: '成立：',
  fails: '不成立：',
};
