import { messages, type Value } from '#i18n/messages';

/** The result of a Try it, and what can be wrong with one. */
export const tryItWords = messages('try-it-words', {
  atLeast: (time: string) => `at least ${time}`,
  result: (name: string, outcome: string) => `${name}: ${outcome}.`,
  resultStep: 'Result',
  defaultQuestion: 'What changes as you drag?',
  defaultLabel: 'Value:',
  defaultRegion: (number: number) => `Region ${number}`,
  sameCause: 'the slider and the switch change the same thing, so choose another for one of them',
  noTryIt: 'this lesson has no Try it',
  noSwitch: 'this Try it has no switch',
  noSuchOption: (option: string, options: string) =>
    `the switch has no value “${option}”, only ${options}`,
  noSuchValue: (value: Value, from: Value, to: Value, step: Value) =>
    `the slider has no value ${value}: it goes from ${from} to ${to} in steps of ${step}`,
  labelTaken: (label: string) =>
    `links use “${label}” for the Try it, so give that step another label`,
  tooFewValues: 'the slider needs at least two values, so raise its end or lower its step',
  tooManyValues: (count: Value, most: Value) =>
    `the range has ${count} values, and the limit is ${most}, so use a larger step or a shorter range`,
  tooFewOptions: 'a switch needs at least two options, each with a different value',
  runTooLong: (minutes: Value) =>
    `the run of a Try it may last at most ${minutes} minutes, so shorten the run or the range`,
  noSuchCommand: (count: Value) =>
    `name commands of the Try it by their positions, which count from 0 and are below ${count}`,
  valueOutOfRange: (value: Value, most: Value) =>
    `${value} is not a whole number from 0 to ${most}`,
});
