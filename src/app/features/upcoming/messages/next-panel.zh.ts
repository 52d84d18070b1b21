import type { Translation } from '../../../../i18n/messages';
import type { nextPanel as english } from './next-panel';

export const nextPanel: Translation<typeof english> = {
  waits: '等待中',
  now: '现在',
  in: (duration) => `${duration} 后`,
  theClockShows: '时钟显示',
  hasNoTimersAnd: (title) => `${title} 没有定时器，也没有在途的消息：接下来发生的就是下一条命令。`,
  due: '照目前看，预定发生',
  nothingButRoutine: '只有例行事件。',
  routine: '例行事件',
  heartbeatsEmptyFetchesAnd: '心跳、空拉取和检查在这次运行中也是帧。',
  heartbeatsEmptyFetchesAndChecks: '心跳、空拉取和检查在这次运行中没有帧。',
  theSameRunWithout: '同一次运行，不显示例行事件',
  theSameRunWith: '同一次运行，显示例行事件',
  ofArrivesAt: (kind, node, node2) => `${node} 的 ${kind} 到达 ${node2}`,
  ofIsFor: (kind, from, to) => `${from} 发给 ${to} 的 ${kind}`,
  saying: (what, label) => `${what}：${label}`,
  waitsUntilItResumes: '等它恢复运行',
  findsItDown: '会丢失：接收方已停机',
  isHeld: '被扣住',
  waitsUntilItResumes2: (sentence) => `${sentence}；等它恢复运行`,
  theSessionOfBroker: (brokerId) => `broker ${brokerId} 的会话到期，除非收到它的心跳`,
  runUntil: (time, sentence) => `运行到 ${time}：${sentence}`,
  runUntil2: (time) => `运行到 ${time}`,
  dueIn: (inMs) => `${inMs} 后`,
  next: (value, sentence) => `预定 ${value}：${sentence}`,
};
