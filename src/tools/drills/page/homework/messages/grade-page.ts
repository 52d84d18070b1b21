import { messages } from '#i18n/messages';

/** Grading a class. */
export const gradePage = messages('grade-page', {
  intro:
    'Paste your students’ links or emails, or drop files here, such as a form’s CSV export. Everything stays in this browser.',
  links: 'Your students’ links',
  grade: 'Grade',
  chooseFiles: 'Choose files…',
  clear: 'Clear',
  removeFile: (name: string) => `Remove ${name}`,
  tooLarge: (name: string) =>
    `Cannot open ${name}: it is larger than 20 MB. Split it into smaller files.`,
  unreadable: (name: string) => `Cannot open ${name}. If it is a folder, choose the files in it.`,
  mailLimits:
    'Grading cannot read email in base64, attachments, Outlook’s .msg files, or links that an email filter has replaced with its own. Open those yourself, and paste the link.',
  understood: 'What was read',
  grades: 'Grades',
  gradesOf: (title: string) => `Grades for ${title}`,
  downloadByStudent: 'Download this table',
  downloadByTask: 'Download the CSV by task',
  listName: 'Name in your list',
  linkName: 'Name in the link',
  total: 'Total',
  solvedBy: 'Solved by',
  diagnosis: 'Diagnosis',
  repair: 'Repair',
  right: 'Right:',
  wrong: 'Wrong:',
  noAnswer: 'No answer',
  legend:
    'A drill is solved if both its diagnosis and its repair are right. If a student handed in several links, each task’s best result counts. Select a link’s name to see the work.',
  onlyDiagnosis: 'The diagnosis is right, but the repair is missing or did harm.',
});
