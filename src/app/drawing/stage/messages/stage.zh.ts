import type { stage as english } from './stage';
import type { Translation } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** Chinese of stage.ts. */
export const stage: Translation<typeof english> = {
  broker: (id) => `Broker ${id}`,
  leader: 'Leader',
  elected: '当选 leader',
  deposed: '自认是 leader',
  follower: 'follower',
  starting: '启动中',
  noReplica: '没有副本',
  crashed: '已崩溃',
  stopped: '已停止',
  paused: '已暂停',
  pausedFor: (seconds) => `已暂停 ${seconds} s`,
  shuttingDown: '正在关闭',
  fenced: '已被隔离',
  epoch: (epoch) => `epoch ${epoch}`,
  offset: '偏移量',
  highWatermark: (offset) => `高水位 ${offset}`,
  logEndsEarlier: (offset) => `← 止于 ${offset}`,
  none: '无',
  off: '关闭',
  zone: (name) => `可用区 ${zoneName(name)}`,
  sequence: (sequence) => `序 ${sequence}`,
  offline: '副本离线',
  brokerWord: 'broker',
  epochWord: 'epoch',
  highWatermarkHeld: (offset, size, minimum) =>
    `高水位 ${offset}：ISR 大小 ${size} < 下限 ${minimum}`,
};
