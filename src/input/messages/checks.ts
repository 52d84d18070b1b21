import { messages, type Value } from '#i18n/messages';

const unit = (count: Value, isText: boolean): string =>
  `${isText ? 'character' : 'item'}${String(count) === '1' ? '' : 's'}`;

/** What is wrong with a value that enters: from a form, a file, a link or the store. */
export const checks = messages('checks', {
  missing: 'is missing',
  notAText: 'must be a string',
  notJson: (detail: Value) => `is not valid JSON (${detail})`,
  notAField: 'is not a known field',
  notWhole: (value: Value) => `${value} is not a whole number`,
  below: (value: Value, least: Value) => `${value} is below ${least}`,
  above: (value: Value, most: Value) => `${value} is above ${most}`,
  fewerThan: (least: Value, isText: boolean) => `has fewer than ${least} ${unit(least, isText)}`,
  moreThan: (most: Value, isText: boolean) => `has more than ${most} ${unit(most, isText)}`,
  isNot: (value: Value, expected: Value) => `${value} is not ${expected}`,
  whatBelongsHere: 'a valid value',
  number: 'a number',
  string: 'a string',
  boolean: 'true or false',
  Array: 'a list',
  Object: 'an object',
  valueOfType: (type: Value) => `a value of type ${type}`,
  largerThan: (bytes: Value) => `is larger than ${bytes} bytes`,
  tooManyLines: (limit: Value) => `has more than ${limit} lines`,
  newerPlaylist: (format: Value, known: Value) =>
    `this version of isrscope reads “${known}”, not “${format}”; open the talk in a newer version`,
  noScenario: (id: Value) => `this version of isrscope has no scenario “${id}”`,
  notItsModel: (model: Value, scenario: Value) =>
    `the scenario “${scenario}” does not run on “${model}”`,
  unknownStep: (step: Value, scenario: Value) => `the scenario “${scenario}” has no step “${step}”`,
});
