import { messages, type Value } from '#i18n/messages';

/** The panel that shows a long task. The worker words the activity. */
export const progressPanel = messages('progress-panel', {
  cancelling: 'Cancelling…',
  percent: (percent: Value) => `${percent}%`,
});
