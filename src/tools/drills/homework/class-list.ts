/**
 * Finds the submissions in what a teacher has collected, and writes their grades as CSV.
 *
 * Any text works, such as mails one below the other. In a table with a column "name", such as a form's export, each
 * row's links are expected to carry that name, and a name without a link counts as damaged. So does any other URL in a
 * text that has nothing but URLs. In mails, other URLs are signatures or the teacher's own link, and are ignored.
 */
import { csvFormatRows, dsvFormat } from 'd3';

export interface Collected {
  /** Null where a link should be, but none can be read. */
  readonly code: string | null;
  /** From the table. */
  readonly name: string | null;
}

export type Solved = 'yes' | 'no' | 'damaged' | 'wrong-name';

export interface Grade {
  readonly name: string;
  readonly task: string;
  readonly solved: Solved;
  readonly attempts: number | null;
  readonly hints: number | null;
}

export const GRADE_COLUMNS = ['name', 'task', 'solved', 'attempts', 'hints'] as const;

const NAME_COLUMN =
  /^(?:what is |what['’]s )?(?:(?:student(?:['’]s)?|your)[ _]?)?(?:full[ _]?)?name[ :?*]*$|^(?:学生|你的|您的)?(?:姓名|名字)[ ：*]*$/i;
/** A title or a few notes can come before a table's header. */
const HEADER_LINES_MAX = 10;

/** Where a mail program has wrapped a line, and perhaps quoted the next. It can do so after any character. */
const WRAP = String.raw`(?: ?\n[> \t]{0,40})`;
const wrapped = (parts: readonly string[]): string => parts.join(`${WRAP}?`);
const DATA = String.raw`[\w-]+(?:${WRAP}[\w-]+){0,5000}`;
const DIGEST = Array.from({ length: 8 }, () => String.raw`[\da-f]`);
/** A code ends with its digest, so it is found whatever surrounds it. An incomplete link matches without the group. */
const LINK = new RegExp(
  wrapped('#/submission'.split('')) +
    `(?:${wrapped(['', '/', '(z', String.raw`\d`, '[.]', DATA, '[.]', ...DIGEST])})(?![\\da-z]))?`,
  'g',
);
/** What is between a link and its own text in Outlook, Markdown, Slack and HTML. */
const LINK_TEXT = /^(?:\s*<|\]\(|\||"[^<>]*>)\S*$/;
const URL_ALONE = /^https?:\/\/\S+$/i;

export function submissionsIn(given: string): Collected[] {
  const text = given
    .replaceAll(/\r\n?/g, '\n')
    // A saved mail ends a wrapped line with `=`, and chat programs add invisible places to break one.
    .replaceAll(/=\n|[\u00ad\u200b\u2060\ufeff]/g, '');
  return (
    rowsIn(text) ?? (listedCodesIn(text) ?? codesIn(text)).map((code) => ({ code, name: null }))
  );
}

/** Null unless the text is a table with names. */
function rowsIn(text: string): Collected[] | null {
  const lines = text.split('\n');
  for (const [at, line] of lines.slice(0, HEADER_LINES_MAX).entries()) {
    if (codesIn(line).length > 0) break;
    for (const format of ['\t', ',', ';'].map(dsvFormat)) {
      const [titles = []] = format.parseRows(line);
      // A form can have a name from the account, which may be empty, beside one that it asks for.
      const columns = titles.flatMap((title, column) =>
        NAME_COLUMN.test(title.trim()) ? column : [],
      );
      if (columns.length === 0 || titles.length < 2) continue;
      return format.parseRows(lines.slice(at + 1).join('\n')).flatMap((row) => {
        const codes = [...new Set(row.flatMap(codesIn))];
        const name = columns.map((column) => row[column]?.trim()).find(Boolean) ?? null;
        return (codes.length > 0 || name === null ? codes : [null]).map((code) => ({ code, name }));
      });
    }
  }
  return null;
}

/** Null unless every line is a URL, and one of them is that of a submission. */
function listedCodesIn(text: string): (string | null)[] | null {
  const words = text.trim().split(/\s+/);
  if (!words.every((word) => URL_ALONE.test(word))) return null;
  const codes = words.map(codesIn);
  return codes.flat().length === 0 ? null : codes.flatMap((own) => (own.length > 0 ? own : null));
}

function codesIn(given: string): (string | null)[] {
  // A scanner that redirects a link encodes it, and several may have done so.
  const text = given.replaceAll(/%(?:25){0,3}23/g, '#').replaceAll(/%(?:25){0,3}2F/gi, '/');
  const codes: (string | null)[] = [];
  let end = 0;
  for (const { 0: link, 1: found, index } of text.matchAll(LINK)) {
    const code = found?.replaceAll(/[\s>]/g, '') ?? null;
    const isRepeated =
      code === codes.at(-1) && LINK_TEXT.test(text.slice(end, index).slice(0, 2_000));
    if (!isRepeated) codes.push(code);
    end = index + link.length;
  }
  return codes;
}

export function csvOf(grades: readonly Grade[]): string {
  const rows = grades.map(({ name, task, solved, attempts, hints }) => [
    asText(name),
    asText(task),
    solved,
    String(attempts ?? ''),
    String(hints ?? ''),
  ]);
  return `${csvFormatRows([[...GRADE_COLUMNS], ...rows])}\n`;
}

const FORMULA = /^\s*[=+\-@＝＋－＠]/;
/** As in 007, 1,5, 50%, $5, 1e5, 3 PM and May 5. */
const NUMBER_OR_DATE =
  /^(?=.*\d)(?:\P{L}|(?<=\d)e|[ap]m|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)+$/iu;
const CONSTANT = /^\s*(?:true|false|#\S+)\s*$/i;

/** A spreadsheet would take some names for a formula, a number or a date, unless an apostrophe comes first. */
function asText(text: string): string {
  const line = text.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ');
  // Some spreadsheets also begin a cell after a semicolon.
  const safe = line.replaceAll(/;(?=\s*["=+\-@])/g, ";'");
  return [FORMULA, NUMBER_OR_DATE, CONSTANT].some((form) => form.test(safe)) ? `'${safe}` : safe;
}
