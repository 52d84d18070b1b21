import type { rules as english } from './rules';
import type { Translation } from '#i18n/messages';

/** Chinese of rules.ts. */
export const rules: Translation<typeof english> = {
  source: '来源：',
};
