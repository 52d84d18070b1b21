import { messages, type Value } from '#i18n/messages';

/** Texts that all command forms share. */
export const commandForm = messages('command-form', {
  brokerChoice: (id: number) => `broker ${id}`,
  controllerChoice: 'the controller',
  clientChoice: 'the clients',
  emptyChoice: 'not set',
  emptyRecord: (position: Value, count: Value) =>
    `Record ${position} of ${count} is empty. Remove the extra comma.`,
  tooManyRecords: (count: Value, limit: Value) =>
    `A batch holds at most ${limit} records, and you entered ${count}.`,
  recordTooLong: (length: Value, limit: Value) =>
    `A record can have at most ${limit} characters, and this one has ${length}.`,
  textTooLong: (length: Value, limit: Value) =>
    `Use at most ${limit} characters. You entered ${length}.`,
});
