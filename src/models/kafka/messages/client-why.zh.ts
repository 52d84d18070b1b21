import type { Translation } from '#i18n/messages';
import type { clientWhy as english } from './client-why';

/** Chinese of client-why.ts. */
export const clientWhy: Translation<typeof english> = {
  staleLeader: (broker) => `客户端仍把 broker ${broker} 当作 leader，因为选举结果不会通知客户端。`,
  nothingPending: '生产者没有未完成的记录。',
  blocked: (value) => `发送 ${value} 的 send() 被阻塞，直到生产者取得元数据且缓冲区有空间。`,
  awaitsResponse: (value, broker) => `生产者正在等待 broker ${broker} 确认 ${value}。`,
  awaitsLeader: (value) =>
    `记录 ${value} 留在队列中，直到生产者能连上 leader。等待不消耗重试次数。`,
  queued: (value) => `记录 ${value} 是生产者队列中下一条要发送的记录。`,
  backsOff: (value, error) => `生产者在 ${error} 之后退避，随后会重发 ${value}。`,
  notPolling: '应用调用 poll() 之前，消费者什么也不做。',
  stopped: (exception) => `poll() 抛出了 ${exception}，应用已停止。重新定位或再次轮询即可继续。`,
  findsLeader: '消费者没有连上 leader，因此 poll() 不返回记录。',
  resets: (broker) => `消费者还没有位置，正在向 broker ${broker} 查询。`,
  validates: (broker, offset) =>
    `消费者正在检查 broker ${broker} 的日志是否在偏移量 ${offset} 之前被截断。`,
  fetches: (broker, offset) => `消费者正在从 broker ${broker} 的偏移量 ${offset} 开始拉取。`,
  awaitsRecords: (broker, offset) =>
    `消费者正在等待 broker ${broker} 的高水位越过偏移量 ${offset}。`,
};
