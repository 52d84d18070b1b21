/**
 * Chooses what counts for each student, and writes it as CSV.
 *
 * Of several links, each task takes its best result, since the order of mails says nothing about their time. A link
 * with a different name, or for another homework, counts only for tasks that the student's other links lack.
 */
import { csvFormatRows, groups, mode, sort } from 'd3';
import { withoutDirectionControls } from '#i18n/user-text';
import { paragraph } from '#i18n/words';
import type { Shortfall } from '../report';
import { notesOf } from './class-report';
import type { Task, Work } from './homework-format';
import { nameOf, type Link, type Roster, type Student } from './roster';

export interface Result {
  readonly work: Work;
  readonly solved: 'yes' | 'no' | 'damaged' | 'wrong-name';
  /** Of a drill that has a diagnosis. */
  readonly shortfalls: readonly Shortfall[];
}

/** The results of each link's tasks, by its code. */
export type Results = ReadonlyMap<string, readonly Result[]>;

export const PARTS = ['diagnosis', 'repair'] as const;

/** Which parts of a drill are right. Null unless its answer was judged. */
export function partsOf({ work, solved, shortfalls }: Result) {
  if (work.kind !== 'drill' || (solved !== 'yes' && shortfalls.length === 0)) return null;
  return {
    diagnosis: !shortfalls.includes('diagnosis'),
    repair: shortfalls.every((one) => one === 'diagnosis'),
  };
}

function countedResults({ links }: Student, title: string, results: Results) {
  const all = links.flatMap((link) =>
    link.submission.work.map((work, at): Result & { link: Link } => ({
      link,
      ...(results.get(link.code)?.[at] ?? { work, solved: 'wrong-name', shortfalls: [] }),
    })),
  );
  return groups(all, ({ work }) => work.id).flatMap(([, ofTask]) =>
    sort(
      ofTask,
      ({ link }) => link.name !== 'different',
      ({ link }) => link.submission.title === title,
      ({ solved }) => ['no', 'yes'].indexOf(solved),
      (one) => partsOf(one)?.diagnosis === true,
      (one) => partsOf(one)?.repair === true,
      ({ work }) => work.attempts,
    ).slice(-1),
  );
}

/** A row for each student, with a cell for each task that anybody handed in. */
export function tableOf(roster: Roster, results: Results) {
  const submissions = sort(
    roster.students.flatMap(({ links }) => links.map(({ submission }) => submission)),
    ({ title }) => title !== roster.title,
  );
  const tasks: Task[] = groups(
    submissions.flatMap(({ work }) => work),
    ({ id }) => id,
  ).flatMap(([, ofTask]) => ofTask.slice(0, 1));
  const assigned = mode(submissions, ({ work }) => work.length);
  const rows = roster.students
    .filter((student) => nameOf(student) !== '')
    .map((student) => {
      const counted = countedResults(student, roster.title, results);
      return {
        student,
        cells: tasks.map(({ id }) => counted.find(({ work }) => work.id === id)),
        total: counted.filter(({ solved }) => solved === 'yes').length,
        most: Math.max(counted.length, tasks.length === 0 ? 0 : assigned),
        notes: notesOf(student, roster),
      };
    });
  return { tasks, rows };
}

export function csvByStudent(roster: Roster, results: Results): string {
  const { tasks, rows } = tableOf(roster, results);
  const partsIn = (task: Task | undefined) => (task?.kind === 'drill' ? PARTS : []);
  const titles = tasks.flatMap((task) => [
    task.id,
    ...partsIn(task).map((part) => `${task.id} ${part}`),
  ]);
  return csv([
    ['list name', 'link name', ...titles.map(asText), 'total', 'notes'],
    ...rows.map(({ student: { listName, links }, cells, total, notes }) => [
      asText(listName ?? ''),
      asText([...new Set(links.map(({ submission }) => submission.name))].join(' / ')),
      ...cells.flatMap((cell, at) => {
        const parts = cell === undefined ? null : partsOf(cell);
        return [
          cell?.solved ?? '',
          ...partsIn(tasks[at]).map((part) => (parts === null ? '' : parts[part] ? 'yes' : 'no')),
        ];
      }),
      String(total),
      asText(paragraph(notes)),
    ]),
  ]);
}

export function csvByTask({ students, title }: Roster, results: Results): string {
  const rows = students.flatMap((student) => {
    const name = asText(nameOf(student));
    if (student.links.length === 0) {
      const isMissing = student.problems.every((problem) => problem === 'rowWithoutLink');
      return [[name, '', isMissing ? 'missing' : 'damaged', '', '']];
    }
    return countedResults(student, title, results).map(({ link, work, solved }) => [
      name,
      asText(work.id),
      link.name === 'different' ? 'wrong-name' : solved,
      String(work.attempts),
      String(work.hints),
    ]);
  });
  return csv([['name', 'task', 'solved', 'attempts', 'hints'], ...rows]);
}

function csv(rows: string[][]): string {
  return `${csvFormatRows(rows)}\n`;
}

const FORMULA = /^\s*[=+\-@＝＋－＠]/;
/** As in 007, 1,5, 50%, $5, 1e5, 3 PM and May 5. */
const NUMBER_OR_DATE =
  /^(?=.*\d)(?:\P{L}|(?<=\d)e|[ap]m|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)+$/iu;
const CONSTANT = /^\s*(?:true|false|#\S+)\s*$/i;

/** A spreadsheet would take some names for a formula, a number or a date, unless an apostrophe comes first. */
function asText(text: string): string {
  const line = withoutDirectionControls(text).replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ');
  // Some spreadsheets also begin a cell after a semicolon.
  const safe = line.replaceAll(/;(?=\s*["=+\-@])/g, ";'");
  return [FORMULA, NUMBER_OR_DATE, CONSTANT].some((form) => form.test(safe)) ? `'${safe}` : safe;
}
