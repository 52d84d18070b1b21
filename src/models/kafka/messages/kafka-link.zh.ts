import type { Translation } from '#i18n/messages';
import type { kafkaLink as english } from './kafka-link';

export const kafkaLink: Translation<typeof english> = {
  open: (one, other) => `${one} 与 ${other} 之间的链路双向畅通。`,
  held: (one, other) => `${one} 与 ${other} 之间的链路扣住所有消息，直到恢复为止。`,
  cut: (one, other) => `${one} 与 ${other} 之间的链路已断开，所有消息都会丢失。`,
  outage: (one, other) => `${one} 与 ${other} 之间的链路已断开，消息都在等待。`,
  tcpRetransmits:
    '在这个模拟中，链路一恢复，等待中的消息就按顺序送达。如果请求先超时，请求及其响应都会丢失。',
  asymmetric: (one, other) => `${one} 与 ${other} 之间的链路在两个方向上状态不同。`,
  carriesClientRequests: '这条链路传送生产者和消费者的请求及其响应。',
  carriesHeartbeats: (timeout) =>
    `这条链路传送心跳、元数据和 AlterPartition。超过 ${timeout} 没有心跳，controller 就会隔离该 broker。`,
  carriesFetches: (limit) =>
    `当其中一个 broker 是 leader 时，这条链路传送拉取请求。落后超过 ${limit} 的 follower 会被移出 ISR。`,
  senderIsNotTold: '消息丢失时发送方不会收到错误，只会发现迟迟没有响应。',
  direction: (from, to) => `从 ${from} 到 ${to}`,
  status: (state, count) => `${state}，${count} 条在途`,
  statusWithDelay: (state, delay, count) => `${state}，延迟 ${delay}，${count} 条在途`,
};
