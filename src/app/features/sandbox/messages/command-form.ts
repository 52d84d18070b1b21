import { messages, type Value } from '../../../../i18n/messages';

/** Texts that all command forms share. */
export const commandForm = messages('command-form', {
  brokerChoice: (id: number) => `broker ${id}`,
  controllerChoice: 'the controller',
  clientChoice: 'the clients',
  emptyChoice: 'not given',
  emptyRecord: (place: Value, count: Value) =>
    `record ${place} of ${count} is empty: take out the extra comma`,
  tooManyRecords: (count: Value, most: Value) => `${count} records, at most ${most} fit a batch`,
  recordTooLong: (length: Value, most: Value) =>
    `a record of ${length} characters, at most ${most} fit`,
  textTooLong: (length: Value, most: Value) => `${length} characters, at most ${most} fit`,
});
