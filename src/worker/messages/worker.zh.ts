import type { worker as english } from './worker';
import type { Translation } from '../../i18n/messages';

/** Chinese of worker.ts. */
export const worker: Translation<typeof english> = {
  guestChapter: '来自链接的课程',
  opening: '起点',
  branchOf: (number, title) => `${title} · 分支 ${number}`,
  commandsMost: (most) => `一次运行最多有 ${most} 条命令`,
  timeMost: (time) => `一条命令最多经过 ${time}`,
  nothingToStopAfter: '这个模型没有消息和定时器，时钟无法中途停下',
  liveTimeLimit: (hours) => `实时运行最多持续 ${hours} 小时的集群时间`,
  liveFramesLimit: (most) => `实时运行会产生超过 ${most} 帧`,
  clockMost: (most) => `时钟会超过 ${most}`,
};
