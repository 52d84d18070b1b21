import { messages, type Value } from '#i18n/messages';

/** The debrief's controls. The worker words what it says. */
export const debrief = messages('debrief', {
  region: 'Debrief',
  stepsName: 'Causes and what followed, each leading to its moment',
  cause: 'Cause',
  keepPlaying: 'Keep playing',
  earlier: 'Previous case',
  compareWith: (setting: Value) => `Compare with ${setting}`,
  findingCauses: 'Replaying the run without each fault…',
  checking: 'Trying other settings…',
  caseOf: (number: Value, count: Value) => `Case ${number} of ${count} in this run`,

  details: 'Step by step',
});
