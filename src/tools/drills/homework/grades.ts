/**
 * Chooses what counts for each student, and writes it as CSV.
 *
 * Each homework is graded on its own. Of a student's links for it, each task takes its best result, since the order of
 * mails says nothing about their time. A link with a different name counts only if the student has no other.
 */
import { csvFormatRows, groups, sort } from 'd3';
import { withoutDirectionControls } from '#i18n/user-text';
import { paragraph } from '#i18n/words';
import type { Shortfall } from '../report';
import { notesOf } from './class-report';
import type { Task, Work } from './homework-format';
import { nameOf, type Link, type Roster } from './roster';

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

function countedResults(links: readonly Link[], results: Results) {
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
      ({ solved }) => ['no', 'yes'].indexOf(solved),
      (one) => partsOf(one)?.diagnosis === true,
      (one) => partsOf(one)?.repair === true,
      ({ work }) => work.attempts,
    ).slice(-1),
  );
}

/** The students of one homework, with their links for it. The class's homework also has those who should have handed it in. */
function studentsOf({ students, homeworks: [usual = ''] }: Roster, homework: string) {
  return students.flatMap((student) => {
    const links = student.links.filter((link) => link.homework === homework);
    const isExpected =
      homework === usual && (student.listName !== null || student.links.length === 0);
    return links.length > 0 || isExpected ? { student, links } : [];
  });
}

/** A row for each student of one homework, with a cell for each of its tasks. */
export function tableOf(roster: Roster, results: Results, homework: string) {
  const students = studentsOf(roster, homework);
  const tasks = tasksIn(
    students.flatMap(({ links }) => links.flatMap(({ submission }) => submission.work)),
  );
  const rows = students
    .filter(({ student }) => nameOf(student) !== '')
    .map(({ student, links }) => {
      const counted = countedResults(links, results);
      return {
        student,
        links,
        cells: tasks.map(({ id }) => counted.find(({ work }) => work.id === id)),
        total: counted.filter(({ solved }) => solved === 'yes').length,
        notes: notesOf(student, roster, homework),
      };
    });
  return { tasks, rows };
}

function tasksIn(all: readonly Task[]): Task[] {
  return groups(all, ({ id }) => id).flatMap(([, ofTask]) => ofTask.slice(0, 1));
}

export function csvByStudent(
  roster: Roster,
  results: Results,
  homeworks = homeworksOf(roster),
): string {
  const tasks = tasksIn(homeworks.flatMap((one) => tableOf(roster, results, one).tasks));
  const partsIn = (task: Task) => (task.kind === 'drill' ? PARTS : []);
  const titles = tasks.flatMap((task) => [
    task.id,
    ...partsIn(task).map((part) => `${task.id} ${part}`),
  ]);
  const header = ['list name', 'link name', ...titles.map(asText), 'total', 'notes'];
  return csv(header, homeworks, (homework) =>
    tableOf(roster, results, homework).rows.map(({ student, links, cells, total, notes }) => [
      asText(student.listName ?? ''),
      asText([...new Set(links.map(({ submission }) => submission.name))].join(' / ')),
      ...tasks.flatMap((task) => {
        const cell = cells.find((one) => one?.work.id === task.id);
        const parts = cell === undefined ? null : partsOf(cell);
        return [
          cell?.solved ?? '',
          ...partsIn(task).map((part) => (parts === null ? '' : parts[part] ? 'yes' : 'no')),
        ];
      }),
      String(total),
      asText(paragraph(notes)),
    ]),
  );
}

export function csvByTask(
  roster: Roster,
  results: Results,
  homeworks = homeworksOf(roster),
): string {
  return csv(['name', 'task', 'solved', 'attempts', 'hints'], homeworks, (homework) =>
    studentsOf(roster, homework).flatMap(({ student, links }) => {
      const name = asText(nameOf(student));
      if (links.length === 0) {
        const isMissing = student.problems.every((problem) => problem === 'rowWithoutLink');
        return [[name, '', isMissing ? 'missing' : 'damaged', '', '']];
      }
      return countedResults(links, results).map(({ link, work, solved }) => [
        name,
        asText(work.id),
        link.name === 'different' ? 'wrong-name' : solved,
        String(work.attempts),
        String(work.hints),
      ]);
    }),
  );
}

/** A class without a usable link still has its table. */
export function homeworksOf({ homeworks }: Roster): readonly string[] {
  return homeworks.length === 0 ? [''] : homeworks;
}

/** Only with several homeworks does a last column say which one a row is for. */
function csv(
  header: string[],
  homeworks: readonly string[],
  rowsOf: (homework: string) => string[][],
): string {
  const ended = (row: string[], last: string) => (homeworks.length > 1 ? [...row, last] : row);
  const rows = homeworks.flatMap((one) => rowsOf(one).map((row) => ended(row, asText(one))));
  return `${csvFormatRows([ended(header, 'homework'), ...rows])}\n`;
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
