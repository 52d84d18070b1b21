import { messages, type Value } from '../../../../i18n/messages';

/** The Events panel. */
export const events = messages('events', {
  loadingTheEvents: 'Loading the events…',
  framesToOfAround: (first: Value, last: Value, value: Value) =>
    `Frames ${first} to ${last} of ${value}, around the playhead.`,
  afterWithoutAnEvent: (durationText: Value) => `, after ${durationText} without an event`,
  theWholeRunAs: 'The whole run as a text',
});
