import { messages, type Value } from '#i18n/messages';

/** The Events panel. */
export const events = messages('events', {
  loading: 'Loading events…',
  visibleRange: (first: Value, last: Value, total: Value) =>
    `Showing frames ${first} to ${last} of ${total}.`,
  idleSuffix: (duration: Value) => `, after ${duration} of idle time`,
  transcriptLink: 'Full transcript',
});
