import type { Translation } from '#i18n/messages';
import type { reproductionNotice as english } from './reproduction-notice';

/** Chinese of reproduction-notice.ts. */
export const reproductionNotice: Translation<typeof english> = {
  backLink: '返回你的日志',
};
