import type { linkStates as english } from './link-state';
import type { Translation } from '#i18n/messages';

/** Chinese of link-state.ts. */
export const linkStates: Translation<typeof english> = {
  open: '畅通',
  held: '被扣住',
  cut: '被切断',
};
