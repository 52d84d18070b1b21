/**
 * Chooses what counts for each student, and writes it as CSV.
 *
 * Each homework is graded on its own. Of a student's links for it, each task takes its best result, since the order of
 * mails says nothing about their time. A link with a different name counts only if the student has no other.
 */
import { csvFormatRows, groups, sort, sum } from 'd3';
import { withoutDirectionControls } from '#base/i18n/user-text';
import { paragraph } from '#base/i18n/words';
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

/** What a task adds to its student's total, in the table and in both CSV files. */
function pointsOf({ solved }: Result): number {
  return solved === 'yes' ? 1 : 0;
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

/**
 * A row for each student and each of these homeworks that they have handed in. The class's homework also has one for
 * whoever should have handed it in, and would otherwise have none.
 */
function rowsOf({ students, homeworks: [usual = ''] }: Roster, homeworks: readonly string[]) {
  return students.flatMap((student) => {
    const rows = homeworks.map((homework) => ({
      student,
      homework,
      links: student.links.filter((link) => link.homework === homework),
    }));
    const handedIn = rows.filter(({ links }) => links.length > 0);
    const isExpected = student.listName !== null || student.links.length === 0;
    return handedIn.length === 0 && isExpected
      ? rows.filter(({ homework }) => homework === usual)
      : handedIn;
  });
}

/** The rows of some homeworks, with a cell for each of their tasks. A row's total counts only its own homework. */
export function tableOf(roster: Roster, results: Results, homeworks: readonly string[]) {
  const all = rowsOf(roster, homeworks);
  const links = sort(
    all.flatMap((row) => row.links),
    ({ homework }) => homeworks.indexOf(homework),
  );
  const tasks: Task[] = groups(
    links.flatMap(({ submission }) => submission.work),
    ({ id }) => id,
  ).flatMap(([, ofTask]) => ofTask.slice(0, 1));
  const rows = all
    .filter(({ student }) => nameOf(student) !== '')
    .map((row) => {
      const counted = countedResults(row.links, results);
      return {
        ...row,
        cells: tasks.map(({ id }) => counted.find(({ work }) => work.id === id)),
        total: sum(counted, pointsOf),
        notes: notesOf(row.student, roster, row.homework),
      };
    });
  return { tasks, rows };
}

export function csvByStudent(
  roster: Roster,
  results: Results,
  homeworks = homeworksOf(roster),
): string {
  const { tasks, rows } = tableOf(roster, results, homeworks);
  const partsIn = (task: Task | undefined) => (task?.kind === 'drill' ? PARTS : []);
  const titles = tasks.flatMap((task) => [
    task.id,
    ...partsIn(task).map((part) => `${task.id} ${part}`),
  ]);
  return csv(homeworks, [
    ['list name', 'link name', ...titles.map(asText), 'total', 'notes', 'homework'],
    ...rows.map(({ student: { listName }, homework, links, cells, total, notes }) => [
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
      asText(homework),
    ]),
  ]);
}

export function csvByTask(roster: Roster, results: Results): string {
  const homeworks = homeworksOf(roster);
  const rows = rowsOf(roster, homeworks).flatMap(({ student, homework, links }) => {
    const name = asText(nameOf(student));
    if (links.length === 0) {
      const isMissing = student.problems.every((problem) => problem === 'rowWithoutLink');
      return [[name, '', isMissing ? 'missing' : 'damaged', '', '', '0', asText(homework)]];
    }
    return countedResults(links, results).map((result) => [
      name,
      asText(result.work.id),
      result.link.name === 'different' ? 'wrong-name' : result.solved,
      String(result.work.attempts),
      String(result.work.hints),
      String(pointsOf(result)),
      asText(homework),
    ]);
  });
  return csv(homeworks, [
    ['name', 'task', 'solved', 'attempts', 'hints', 'points', 'homework'],
    ...rows,
  ]);
}

/** A class without a usable link still has its table. */
export function homeworksOf({ homeworks }: Roster): readonly string[] {
  return homeworks.length === 0 ? [''] : homeworks;
}

/** The last column names a row's homework, and is left out if there is only one. */
function csv(homeworks: readonly string[], rows: string[][]): string {
  return `${csvFormatRows(homeworks.length > 1 ? rows : rows.map((row) => row.slice(0, -1)))}\n`;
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
