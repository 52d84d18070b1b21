import type { runEnded as english } from './run-ended';
import type { Translation } from '#i18n/messages';

/** Chinese of run-ended.ts. */
export const runEnded: Translation<typeof english> = {
  metTime: '时钟已到达所选的时间。',
  metIsr: (isr, before) => `ISR 已从 ${before} 变为 ${isr}。`,
  metLeader: (leader) => `broker ${leader} 现在是 leader。`,
  metHighWatermark: (highWatermark, before) => `高水位已从 ${before} 变为 ${highWatermark}。`,
  metSettled: '集群已空闲，只剩后台流量。',
  limitTime: (remaining) => `距所选的时间还有 ${remaining}。`,
  limitIsr: (isr) => `ISR 仍为 ${isr}。`,
  limitLeader: (leader) => `broker ${leader} 仍是 leader。`,
  limitHighWatermark: (highWatermark) => `高水位仍为 ${highWatermark}。`,
  limitSettled: '集群还没有空闲下来。',
  noIsrChanged: '各分区的 ISR 都没有变化。',
  noLeaderChanged: '各分区的 leader 都没有变化。',
  noHighWatermarkMoved: '各分区的高水位都没有变化。',
  metNoLeader: '分区现在没有 leader。',
  limitReached: (limit) => `时钟在 ${limit} 的上限处停止。`,
  limitNoLeader: '分区仍然没有 leader。',
};
