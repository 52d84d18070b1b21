import type { worker as english } from './worker';
import type { Translation } from '#i18n/messages';

/** Chinese of worker.ts. */
export const worker: Translation<typeof english> = {
  tryItStep: '试一试',
  guestChapter: '来自链接的课程',
  opening: '起点',
  branchOf: (number, title) => `${title} · 分支 ${number}`,
  commandsMost: (most) => `一次运行最多有 ${most} 条命令。请减少命令，或新建一次运行`,
  timeMost: (time) => `一条命令最多经过 ${time}`,
  nothingToStopAfter: '这个模型没有消息和定时器，时钟无法中途停下',
  liveTimeLimit: (hours) => `实时运行最多持续 ${hours} 小时的集群时间`,
  tooManyFrames: (most) =>
    `这次运行将超过 ${most} 帧的上限。请缩短时钟推进的时间、减少命令，或隐藏后台流量（showRoutine）`,
  tooMuchWork: (most) =>
    `这次运行将超过 ${most} 条消息和定时器的上限。请缩短时钟推进的时间，或加大心跳和拉取的间隔`,
  largerThanLimit: (most) => `这次运行超过 ${most} 帧，只有在你选择它时才会打开。`,
  readingFile: '正在读取文件…',
  raisedValue: (setting, client, given, least) =>
    `模拟器不支持更短的间隔，所以客户端“${client}”使用 ${setting}=${least}，而不是 ${given}。`,
  skippedCommand: (number, why) => `第 ${number} 条命令被跳过。${why}`,
  moreWarnings: (count) => `另有 ${count} 条警告。`,
  replaying: (title) => `正在重放“${title}”…`,
  faultEdit: '修改故障',
  runningCommand: '正在执行命令…',
  countingFrames: '正在检查运行是否超过帧数上限…',
  comparing: '正在比较两次运行…',
  clockMost: (most) => `时钟会超过 ${most}`,
};
