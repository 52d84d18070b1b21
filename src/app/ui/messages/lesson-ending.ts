import { messages } from '../../../i18n/messages';

/** The takeaway and the challenge at the end of a lesson. */
export const lessonEnding = messages('lesson-ending', {
  takeaway: (text: string) => `Takeaway: ${text}`,
  takeawayLead: 'Takeaway:',
  challengeLead: 'Challenge:',
  solvedLead: '✓ Solved.',
  relatedLead: 'Go deeper:',
  howToAct: 'Click a broker or a client to act on it.',
  clockAdvances: (duration: string) => `After each action, the clock advances by ${duration}.`,
  showHintButton: 'Show a hint',
  hideHintButton: 'Hide the hint',
  backButton: 'Back',
  nextButton: 'Next',
  challengeButton: 'Try the challenge',
  startOverButton: 'Start over',
  nextLessonButton: 'Next lesson',
  finishButton: 'Finish',
});
