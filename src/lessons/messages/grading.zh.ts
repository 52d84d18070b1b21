import type { grading as english } from './grading';
import type { Translation } from '#i18n/messages';

/** grading.ts in Chinese. */
export const grading: Translation<typeof english> = {
  assumes: (assumption) => `你的猜测假定：${assumption}。`,
  nothing: '什么都没有',
  noLeader: '没有 leader',
  noError: '没有错误',
  noAnswerYet: '还没有响应',
  waiting: '等待',
  done: '完成',
  pending: '等待中',
  acknowledged: '已确认',
  refused: '被拒绝',
  fenced: '被隔离',
  unknown: '结果未知',
  unanswered: '无响应',
  lost: '丢失',
};
