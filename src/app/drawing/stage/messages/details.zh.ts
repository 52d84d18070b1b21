import type { details as english } from './details';
import type { Translation } from '#i18n/messages';

/** Chinese of details.ts. */
export const details: Translation<typeof english> = {
  logEndOffset: (offset) => `日志末端偏移量 ${offset}`,
  highWatermark: (offset) => `高水位 ${offset}`,
  metadataApplied: (applied, all) => `已应用元数据：${applied}/${all}`,
  knowsNoLeader: '不知道 leader',
  follows: (leader) => `跟随 broker ${leader}`,
  partitionEpoch: (epoch) => `分区 epoch ${epoch}`,
  maximalIsr: (members) => `最大 ISR ${members}`,
  proposedIsr: (members) => `提议的 ISR ${members}`,
  brokerEpoch: (epoch) => `broker epoch ${epoch}`,
  epochStart: (epoch, offset) => `${epoch} 起于 ${offset}`,
  epochCache: (entries) => `epoch 缓存：${entries}`,
  empty: '空',
  checkpoint: (offset) => `磁盘上的高水位 ${offset}`,
  cleanMarker: '有正常关闭标记',
  noCleanMarker: '无正常关闭标记',
  fetchWaits: (leader, seconds) => `拉取在 ${leader} 等待：剩 ${seconds} s`,
  noFetchYet: '本 epoch 尚未拉取',
  lastFetch: (seconds) => `${seconds} s 前拉取`,
  neverCaughtUp: '从未追上',
  caughtUp: (seconds) => `${seconds} s 前追上`,
};
