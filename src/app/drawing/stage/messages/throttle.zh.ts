import type { throttle as english } from './throttle';
import type { Translation } from '#i18n/messages';

/** Chinese of throttle.ts. */
export const throttle: Translation<typeof english> = {
  copied: (count, all) => `已复制 ${count}/${all} 条记录`,
  copiedShort: (count, all) => `${count}/${all}`,
  copying: (percent) => `已复制 ${percent}%`,
  throttledTo: (rate) => `限流 ${rate}`,
  outpaced: '复制跟不上写入',
  outpacedShort: '越落越远',
  rates: (written, spare) => `生产者写入 ${written}，而限流只给新副本留下 ${spare}。`,
  recordSize: '每条记录按 1 MB 计。',
  throttle: '限流',
  stillSet: (rate) => `限流仍然有效：${rate}`,
  outpacedAt: (count, all) => `已复制 ${count}/${all}，但写入更快`,
  soFar: (count, all) => `目前 ${count}/${all} 条`,
  removed: '限流已解除',
};
