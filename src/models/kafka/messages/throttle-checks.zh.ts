import type { throttleChecks as english } from './throttle-checks';
import type { Translation } from '#i18n/messages';

/** Chinese of throttle-checks.ts. */
export const throttleChecks: Translation<typeof english> = {
  noController: 'controller 不可用',
  inProgress: '重分配仍在进行，所以限流保持不变',
  noThrottle: '没有分区被限流',
};
