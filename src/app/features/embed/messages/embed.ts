import { messages, type Value } from '#i18n/messages';

/** A scenario shown in another page, and what is wrong with its address. */
export const embed = messages('embed', {
  openInIsrscope: 'Open in isrscope',
  newTabHint: 'Opens in a new tab',
  embeddedScenario: 'Embedded scenario',
  sentence: 'Caption',
  why: 'Why',
  steps: 'Steps',
  stepCounter: (step: Value, steps: Value) => `${step} of ${steps}`,
  play: 'Play (Space)',
  pause: 'Pause (Space)',
  problem: (parameter: Value, reason: Value) => `Check “${parameter}” in the embed URL. ${reason}`,
  nothingToShow: 'The URL does not name a scenario that can be shown.',
  invalidChoice: (given: Value, choices: Value) =>
    `“${given}” is not supported. Use one of: ${choices}.`,
  repeatedParameter: 'The parameter appears more than once, so the first value is used.',
  unknownParameter: 'Embedded pages have no such parameter.',
  invalidFrame: (given: Value) =>
    `“${given}” is not a frame number, so the scenario starts from the beginning.`,
  invalidStep: (given: Value) =>
    `“${given}” is not a step label, so the scenario starts from the beginning.`,
  overriddenByFrame: 'The parameter is ignored because “frame” is also set.',
  invalidOrigin: (given: Value) =>
    `“${given}” is not an origin such as https://school.example, so the host page cannot control the embed.`,
  onlyScenarios: 'This URL names no scenario. To embed a run of your own, use the link from Share.',
  startsFromBeginning: (reason: Value) =>
    `The scenario starts from the beginning instead (${reason}).`,
  wrongModel: (given: Value, model: Value) =>
    `This scenario does not run on “${given}”, so it is shown on ${model}.`,
});
