import { messages } from '../../../../i18n/messages';

/** The caption under the stage. */
export const caption = messages('caption', {
  region: 'Caption',
  ahead: 'Paused on the way to this step:',
  whyButton: 'Why?',
  eventsButton: 'Events',
  backButton: 'Back',
  nextButton: 'Next',
  sentRecordsLost: (values: string) => `Counted as written, then lost: ${values}`,
  showCauses: 'Show the causes',
  recordsLost: (values: string) => `Acknowledged, then lost: ${values}`,
  invariantsViolated: (count: number) =>
    count === 1 ? '1 invariant violated' : `${count} invariants violated`,
  knownGap: 'A known gap in Kafka, with no loss',
  violatedHere: (invariant: string) => `Invariant violated: ${invariant}`,
});
