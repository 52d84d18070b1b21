import { messages } from '../../../i18n/messages';

/** How the rest of the site names drills and homework. */
export const drillsTool = messages('drills-tool', {
  title: 'On-call drills',
  homeworkTitle: 'Homework',
  submissionTitle: 'Handed-in homework',
  gradeTitle: 'Grade homework',
  question: 'Going on call?',
  invitation: 'Find the hidden fault in an on-call drill',
  summary: 'An alert fires, and the fault is hidden. Find it and fix it.',
});
