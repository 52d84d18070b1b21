import type { Translation } from '#i18n/messages';
import type { nextPanel as english } from './next-panel';

export const nextPanel: Translation<typeof english> = {
  waiting: '等待中',
  now: '现在',
  dueIn: (duration) => `${duration} 后`,
  clockLabel: '集群时间：',
  noTimersNote: (title) => `${title} 没有定时器，也没有在途的消息：接下来发生的就是下一条命令。`,
  scheduledHeading: '照目前看，预定发生',
  onlyBackgroundTraffic: '只有后台流量。',
  unlistedMessages: (count) => `另有 ${count} 条在途消息未显示。`,
  backgroundHeading: '后台流量',
  backgroundShownNote: '心跳、空拉取和检查在这次运行中也是帧。',
  backgroundHiddenNote: '心跳、空拉取和检查在这次运行中没有帧。',
  hideBackgroundButton: '同一次运行，不显示后台流量',
  showBackgroundButton: '同一次运行，显示后台流量',
  messageArrives: (kind, sender, receiver, content) =>
    `${sender} 的 ${kind} 到达 ${receiver}：${content}`,
  messageUndeliverable: (kind, from, to, label) =>
    `从 ${from} 到 ${to} 的 ${kind}（${label}）不会送达，因为更早的消息已丢失。`,
  messageWaits: (kind, sender, receiver, content) =>
    `${sender} 的 ${kind} 等待 ${receiver} 恢复：${content}`,
  messageLost: (kind, sender, receiver, content) =>
    `${receiver} 已宕机，${sender} 的 ${kind} 将丢失：${content}`,
  messageHeld: (kind, sender, receiver, content) =>
    `从 ${sender} 到 ${receiver} 的 ${kind} 被滞留：${content}`,
  timerWaits: (sentence) => `${sentence}；等它恢复运行`,
  sessionExpires: (brokerId) => `broker ${brokerId} 的会话到期，除非收到它的心跳`,
  runUntil: (time, sentence) => `运行到 ${time}：${sentence}`,
  runUntilTooltip: (time) => `运行到 ${time}`,
  nextEvent: (value, sentence) => `预定 ${value}：${sentence}`,
};
