import { messages } from '#i18n/messages';

/** The caption under the stage. */
export const caption = messages('caption', {
  region: 'Caption',
  ahead: 'Paused on the way to this step:',
  whyButton: 'Why?',
  eventsButton: 'Events',
  backButton: 'Back',
  nextButton: 'Next',
  skipButton: 'Skip to what happens',
  replayButton: 'Replay',
  continueButton: 'Continue',
  showCauses: 'Show the causes',
  invariantsViolated: (count: number) =>
    count === 1 ? '1 invariant violated' : `${count} invariants violated`,
  knownGap: 'A known gap in Kafka, with no loss',
  violatedHere: (invariant: string) => `Invariant violated: ${invariant}`,
  rewindHint: 'How did this happen? Next rewinds to the start.',
  callLead: 'Call:',
  printedLead: 'Prints:',
});
