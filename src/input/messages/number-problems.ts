import { messages, type Value } from '../../i18n/messages';

/** What is wrong with a number that was typed. */
export const numberProblems = messages('number-problems', {
  notWhole: (text: Value) => `“${text}” is not a whole number`,
  tooLarge: (text: Value) => `${text} is too large`,
  belowMinimum: (value: Value, least: Value) => `${value} is below ${least}`,
  aboveMaximum: (limitMs: number, clusterStepMsMax: number) =>
    `${limitMs} is above ${clusterStepMsMax}, the most that one command passes`,
});
