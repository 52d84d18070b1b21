import { messages, type Value } from '#i18n/messages';

/** What is wrong with a number that was typed. */
export const numberProblems = messages('number-problems', {
  notWhole: (text: Value) => `“${text}” is not a whole number`,
  tooLarge: (text: Value) => `${text} is too large`,
  belowMinimum: (given: Value, limit: Value) => `${given} is below the minimum of ${limit}`,
  aboveMaximum: (given: Value, limit: Value) => `${given} is above the maximum of ${limit}`,
});
