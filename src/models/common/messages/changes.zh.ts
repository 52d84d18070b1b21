import type { changes as english } from './changes';
import type { Translation } from '#i18n/messages';

/** Chinese of changes.ts. */
export const changes: Translation<typeof english> = {
  change: (name, before, after) => `${name} 从 ${before} 变为 ${after}`,
  none: '无',
  lastKnownLeader: '最后已知的 leader',
  recovering: 'leader 状态',
  isRecovering: '恢复中',
  isRecovered: '已恢复',
  eligible: 'ELR',
  highWatermark: '高水位',
  voters: '连通的投票节点数',
  broker: (broker) => `broker ${broker}`,
  endOf: (broker) => `broker ${broker} 的日志末端偏移量`,
  theController: 'controller',
  fenced: '被隔离的 broker',
  waiting: '等待中的请求',
  clock: (ms) => `时钟前进 ${ms}`,
  link: (from, to, was, is) => `链路 ${from} → ${to} 从 ${was} 变为 ${is}`,
  linkBothWays: (one, other, was, is) => `链路 ${one}–${other} 从 ${was} 变为 ${is}`,
  client: '客户端',
  controller: 'controller',
  delayed: (state, delay) => `${state}，${delay}`,
};
