import { messages, type Value } from '../../../../i18n/messages';

/** What happens next, in a line. */
export const nextLine = messages('next-line', {
  now: 'now',
  in: (inMs: Value) => `in ${inMs}`,
  next: (value: Value, sentence: Value) => `due ${value}: ${sentence}`,
});
