import type { Ms } from '#core/ids';
import type { MessageView } from '#core/view';

/**
 * Whether something holds a message up that is on its way at `nowMs`: it is held by hand, or its time is over and it
 * has not arrived, for a held link or a paused receiver. Stage and space-time both ask this.
 */
export function isDelayed({ dueMs }: Pick<MessageView, 'dueMs'>, nowMs: Ms): boolean {
  return dueMs === null || dueMs < nowMs;
}
