import type { Translation } from '../../../../../i18n/messages';
import type { reproductionNotice as english } from './reproduction-notice';

/** Chinese of reproduction-notice.ts. */
export const reproductionNotice: Translation<typeof english> = {
  label: '一种可能的经过。',
  explanation: 'leader 和 ISR 来自你的日志，其余都是模拟的，时间也已缩短。',
  backLink: '返回你的日志',
};
