import type { applications as english } from './applications';
import type { Translation } from '#i18n/messages';

/** Chinese of applications.ts. */
export const applications: Translation<typeof english> = {
  rate: (seconds) => `每 ${seconds} s 一条记录`,
  onCommand: '按命令发送',
  blocked: 'send() 阻塞',
  queued: '排队中',
  sending: '发送中',
  retrying: '重试中',
  sent: '已发送，acks=0',
  afterRetries: (count) => `✓ 重试 ${count} 次后`,
  failed: '✗ 失败',
  lastError: '最近的错误：',
  nextOffset: '下一偏移量',
  unknown: '未知',
  record: (value, state) => `记录 ${value}：${state}。`,
  gets: (exception) => `应用收到 ${exception}。`,
  hides: (error) => `应用看不到最后一次尝试的错误 ${error}。`,
  producerSummary: (name, rate, pending) => `生产者 ${name}：${rate}。尚无结果的记录：${pending}。`,
  consumerSummary: (name, values, offset) =>
    `消费者 ${name}。上次读到：${values}。下一偏移量：${offset}。`,
  idempotent: '已启用幂等',
  notIdempotent: '未启用幂等',
  readsFrom: '读取自',
  theLeader: 'leader',
  noReplica: '没有副本',
  cannotUse: (broker) => `无法使用 broker ${broker}`,
  behindLeader: (count) => `高水位落后 ${count}`,
  behindLeaderShort: 'HW 落后',
  upToDate: '没有落后',
  readsHere: '消费者从这里读取',
  readHere: '从这里读',
  namedReadsHere: (names) => `${names} 从这里读取`,
  noResponse: '没有响应',
};
