import { messages } from '#i18n/messages';

/** The form of a lesson’s Try it. */
export const tryForm = messages('try-form', {
  newHint:
    'A slider after the last step lets people change one fault or setting. It varies a copy of the lesson’s commands, followed by 30 s. In the copy, messages on a disconnected link wait until it is restored.',
  existingHint:
    'The Try it has its own copy of the commands. To copy them again, remove the Try it and add a new one.',
  flatHint:
    'This outcome is the same at every position. Choose another outcome, or change the range.',
  rereadHint:
    'The question, the explanation and the regions were written for another chart. Rewrite them, or they may say something false.',
  add: 'Add a Try it',
  nothingToVary: 'This lesson has no fault or setting that a slider could change.',
  cannotAdd: (reason: string) => `A Try it cannot be added, because ${reason}.`,
  question: 'Question',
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
  values: 'The switch’s values, separated by commas',
  valuesInMs: 'The switch’s values in ms, separated by commas',
  explanation: 'Explanation under the result',
  regionsHint:
    'Regions name the parts of the chart. A run belongs to the first region whose limits it meets.',
  regionName: 'Name',
  condition: 'Depends on',
  atLeast: 'At least',
  atMost: 'At most',
  headline: 'Headline, which can use {value} and {outcome}',
  removeRegion: 'Remove this region',
  addRegion: 'Add a region',
  enterNumbers: 'enter a start and an end of 0 or more, and a step above 0',
  enterValues: (most: number) =>
    `enter from two to ${most} values, each made of letters and digits`,
  causeRejected: (reason: string) => `That cannot be chosen, because ${reason}.`,
  rangeRejected: (reason: string, from: string, to: string) =>
    `${reason} For now, the slider goes from ${from} to ${to}.`,
  valuesRejected: (reason: string) => `${reason} For now, the switch has its earlier values.`,
  limitsCross: 'No run can meet these limits. Lower the first, or raise the second.',
  show: 'Show the slider',
  remove: 'Remove the Try it',
});
