import type { requestFacts as english } from './request-facts';
import type { Translation } from '#i18n/messages';

/** Chinese of request-facts.ts. */
export const requestFacts: Translation<typeof english> = {
  values: '值',
  sentTo: '发往',
  broker: (broker) => `broker ${broker}`,
  sent: '发出',
  offsets: '偏移量',
  none: '无',
  range: (first, last) => `${first} 到 ${last}`,
  outcome: '结果',
  pending: '等待中',
  acknowledged: '已确认',
  refused: '被拒绝',
  unknown: '未知',
  fenced: '被隔离',
  unanswered: '无应答',
  lost: '已丢失',
  wasCommitted: (value, offset, broker, highWatermark) =>
    `偏移量 ${offset} 的记录 ${value} 已经提交过，但 broker ${broker} 现在的高水位只有 ${highWatermark}，没有覆盖它。`,
  isLost: (values, offset, leader) =>
    `${values} 的写入曾在偏移量 ${offset} 处得到确认，现已丢失：最新的 leader（broker ${leader}）没有它。`,
  isBack: (values, offset, leader) =>
    `${values} 的写入曾在偏移量 ${offset} 处得到确认，一度丢失，现在又回来了：最新的 leader（broker ${leader}）有它。`,
  leaderDecides: '“以 leader 的日志为准”',
  oneCopy: 'acks=1 时，broker 自己追加后就应答，不管别的 broker 有没有副本。',
};
