import { counted } from '#i18n/counted';
import { messages } from '#i18n/messages';

/** What grading has understood of a class's files, and what the teacher should do about the rest. */
export const classReport = messages('class-report', {
  found: (links: number, students: number) =>
    `Found ${counted(links, 'usable link')} and ${counted(students, 'student')}.`,
  repeats: (count: number) =>
    `${counted(count, 'repeated link is', 'repeated links are')} not counted again.`,
  unused: (count: number) => `${counted(count, 'row or link', 'rows or links')} could not be used.`,
  pastedText: 'The text',
  noLinks: (file: string) => `${file} has no submission link.`,
  nameColumns: (file: string, titles: string, count: number) =>
    `${file} has the names in the ${count === 1 ? 'column' : 'columns'} ${titles}.`,
  noNameColumn: (file: string) =>
    `${file} has no name column, so its links’ names are not checked. To check them, use a table with a column “Name”.`,
  ignoredLines: (lines: string) =>
    `These lines have no submission link and were ignored: ${lines}.`,
  line: (line: number) => `Line ${line}`,
  lineOfFile: (file: string, line: number) => `${file}, line ${line}`,
  placeOf: (place: string, who: string) => `${place} (${who})`,
  officeFile:
    'it is an Office file or a ZIP archive. Save a spreadsheet as CSV, paste the text of an email or a document, or unpack the archive',

  cutShort: 'The link is incomplete. Ask the student to send the whole link again.',
  altered: 'The link was changed after it was copied. Ask the student to send it again.',
  newer: 'The link comes from a newer version of isrscope. Grade it with that version.',
  assignment:
    'This is the assignment’s link, which holds no work. Ask the student for “The link to hand in” from the homework’s page.',
  otherUrl:
    'This URL is not a submission link. If an email filter rewrote it, open it and paste the URL that it leads to.',
  base64:
    'This part of an email is in base64, which grading cannot read. Open the email in your email program, and paste its link.',
  mailWithoutLink:
    'The email has no readable link. Look in its attachments, or ask the sender for the link.',
  rowWithoutLink:
    'The row has no link. Ask the student for it, or paste it if it came another way.',

  different: (name: string) => `The link has a different name: ${name}.`,
  partial: (name: string) => `The link’s name matches only in part: ${name}.`,
  alsoFits: (names: string) => `The link’s name could mean ${names}.`,
  shared: (names: string) => `${names} handed in the same link.`,
  otherHomework: (title: string, usual: string) => `A link is for ${title}, not ${usual}.`,
  severalLinks: (count: number) =>
    `The student handed in ${count} links, and each task counts once.`,
  unusableLink: 'A link could not be used.',
  notHandedIn: 'Nothing was handed in.',
  notListed: 'This name is not in your list.',
  namesake: (id: string) => `Another student has the same name. This one has the id ${id}.`,
  matchedByName: (file: string) =>
    `${file} has no name column, so each link goes to the student whose name it has.`,
  copies: (places: string) => `Check who sent these copies: ${places}.`,
});
