import { messages } from '#i18n/messages';

/** How the rest of the site names drills and homework. */
export const drillsTool = messages('drills-tool', {
  homeworkTitle: 'Homework',
  submissionTitle: 'Handed-in homework',
  gradeTitle: 'Grade homework',
  invitation: 'Find the hidden fault in a drill',
  summary: 'An alert fires, and the fault is hidden. Find it and fix it.',
  title: 'Drills',
  homeworkSummary:
    'Give your class challenges and drills in one link, and grade the links that come back.',
  setHomework: 'Set homework',
});
