import { messages } from '../../../../i18n/messages';

/** The form of a lesson’s Try it. */
export const tryForm = messages('try-form', {
  newHint:
    'A slider after the last step lets people change one fault or setting. It varies a copy of the lesson’s commands, followed by 30 s.',
  existingHint:
    'The Try it has a run of its own, which changes to the lesson’s commands do not affect.',
  rereadHint: 'Check that the explanation and the regions below fit this cause.',
  closeAnyway: 'Close anyway',
  question: 'Question',
  firstQuestion: 'What changes as you drag?',
  cause: 'The slider changes',
  lengthOf: (command: string) => `Length of “${command}”:`,
  startOf: (command: string) => `Time of “${command}”:`,
  from: 'From',
  to: 'To',
  step: 'Step',
  inSeconds: (name: string) => `${name} (s)`,
  outcome: 'The chart shows',
  label: 'Words before the slider’s value',
  switch: 'Switch',
  noSwitch: 'None',
  values: 'Its values, with commas between them',
  explanation: 'Explanation under the result',
  regionsHint:
    'Regions name the parts of the chart. A run belongs to the first region whose limits it meets.',
  region: (number: number) => `Region ${number}`,
  regionName: 'Name',
  condition: 'Depends on',
  atLeast: 'At least',
  atMost: 'At most',
  headline: 'Headline, which can use {value} and {outcome}',
  removeRegion: 'Remove this region',
  addRegion: 'Add a region',
  notSaved: (problem: string) => `Not saved. ${problem}`,
  invalidField: 'A field is empty or out of range. Press “Try the slider” to see which.',
  apply: 'Try the slider',
  remove: 'Remove the Try it',
});
