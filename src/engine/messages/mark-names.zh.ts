import type { Translation } from '#i18n/messages';
import type { markNames as english } from './mark-names';

export const markNames: Translation<typeof english> = {
  leaderless: '没有 leader',
  elected: '选举',
  zoneFailed: '可用区故障',
  crashed: '崩溃',
  lost: '记录丢失',
  truncated: '截断',
  isrShrank: 'ISR 收缩',
  isrGrew: 'ISR 扩张',
  fenced: 'broker 被隔离',
  refused: '写入被拒绝',
  fetchFailed: '拉取失败',
  link: '网络变化',
  diskFault: '磁盘故障',
};
