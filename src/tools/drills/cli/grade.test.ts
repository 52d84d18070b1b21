import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { csvParse, rollup, sum } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { cli } from '#hosts/cli/testing/terminal';
import { caseCount } from '#testing/random-cases';
import { codeOf } from '../homework/homework-format';
import {
  challengeWork,
  DRILL,
  drillWork,
  earlierCode,
  SOLUTION,
  submissionLink,
} from '../worker/testing/submissions';

const SAMPLES = new URL('../homework/samples/', import.meta.url);
/** A link that needs no replay. */
const linkOf = (name: string, hints = 0) =>
  submissionLink(name, { ...drillWork(name), diagnosis: null, hints });

async function grade(input: string | Buffer, ...files: string[]) {
  const byTask = await cli(['grade', ...files, '-'], input);
  const byStudent = await cli(['grade', '--by-student', ...files, '-'], input);
  expect([byTask.code, byStudent.code]).toEqual([0, 0]);
  // Whatever the class, both files give each student the same points.
  const pointsIn = (csv: string, column: string) =>
    rollup(
      csvParse(csv).filter((row) => row.name !== ''),
      (rows) => sum(rows, (row) => Number(row[column])),
      (row) => row.name ?? [row['list name'], row['link name']?.split(' / ')[0]].find(Boolean),
    );
  expect(pointsIn(byTask.stdout, 'points')).toEqual(pointsIn(byStudent.stdout, 'total'));
  return {
    stderr: byTask.stderr,
    verdicts: csvParse(byTask.stdout).map(({ name = '', solved = '' }) => `${name}: ${solved}`),
    rows: csvParse(byStudent.stdout),
  };
}

describe('a sample', () => {
  const [ada, jose, sean] = ['Ada Byron: yes', 'José García: yes', "Sean O'Neil: yes"];
  const [carl, dana] = ['Carl Copy: wrong-name', 'Dana Late: missing'];
  const EXPECTED: Record<string, [verdicts: string[], totals: string, report: RegExp]> = {
    'base64-one-of-three.mbox': [
      [ada, jose, sean],
      '1,1,1',
      /^Found 3 usable links and 3 students\.\n/,
    ],
    'canvas-student-column.csv': [[ada, carl, dana], '1,1,0', /“Student”.*Line 4 \(Dana/s],
    'first-last-columns-copied-link.csv': [
      [ada, carl, 'Sam Short: damaged', dana],
      '1,1,0,0',
      /“First name” and “Last name”.*Line 4 .*incomplete.*Line 5 .*no link/s,
    ],
    'mail-address-bar-link-one-of-three.txt': [[ada, sean], '1,1', /Line 13 \(José.*assignment/],
    'mail-cut-one-of-three.txt': [[ada, ': damaged', sean], '1,1', /Line 13 \(José.*incomplete/],
    'mail-proofpoint-v3-one-of-three.txt': [[ada, jose, sean], '1,1,1', /no name column/],
    'moodle-not-submitted.csv': [
      [ada, jose, sean, dana],
      '1,1,1,0',
      /^Found 3 usable links and 4 students/,
    ],
    'multipart.mbox': [[ada, jose, sean], '1,1,1', /^Found 3 usable links and 3 students\.\n/],
    'resubmitted.csv': [[ada, ada], '1,1', /“Week 0”, not “Week 1”.*2 links/],
    'roster-accent-apostrophe-initial.csv': [
      ['Ada K. Byron: yes', jose, sean],
      '1,1,1',
      /“name”\.\s*$/,
    ],
    'roster-last-first.csv': [
      ['Byron, Ada: yes', 'García, José: yes', "O'Neil, Sean: yes"],
      '1,1,1',
      /“Name”\.\s*$/,
    ],
  };

  test.each(readdirSync(SAMPLES))('%s', async (file) => {
    const { verdicts, rows, stderr } = await grade(readFileSync(new URL(file, SAMPLES)));
    const [expected, totals, report = ''] = EXPECTED[file] ?? [];
    expect(verdicts).toEqual(expected);
    expect(rows.map(({ total }) => total).join(',')).toBe(totals);
    expect(stderr).toMatch(report);
  });

  test('takes a late link from another file', async () => {
    const unsolved = challengeWork([]);
    const list = fileURLToPath(new URL('moodle-not-submitted.csv', SAMPLES));
    const { verdicts, rows, stderr } = await grade(
      `${await submissionLink('late dana', unsolved)}\n${await submissionLink('Eve', unsolved)}`,
      list,
    );
    expect(verdicts).toEqual([ada, jose, sean, 'Dana Late: no', 'Eve: no']);
    expect(rows[4]?.notes).toContain('not in your list');
    expect(stderr).not.toContain('The row has no link');
  });
});

test('a drill is replayed under the link’s name, with its diagnosis apart from its repair', async () => {
  const diagnosis = { fault: 'nothing', brokers: [] } as const;
  const { rows } = await grade(
    [
      'name,link',
      `Robert,${await submissionLink('Bob', drillWork('Bob'))}`,
      `Zoë,${await submissionLink('Zoe', { ...drillWork('Zoe'), inputs: [] })}`,
      `Cy,${await submissionLink('Cy', { ...drillWork('Cy'), diagnosis })}`,
      `Di,${await linkOf('Di')}`,
    ].join('\n'),
  );
  const { id } = DRILL;
  expect(rows.columns.join(',')).toBe(
    `list name,link name,${id},${id} diagnosis,${id} repair,total,notes`,
  );
  expect(rows.map((row) => Object.values(row).join(','))).toEqual([
    'Robert,Bob,yes,yes,yes,1,The link has a different name: “Bob”.',
    'Zoë,Zoe,no,yes,no,0,',
    'Cy,Cy,no,no,yes,0,',
    'Di,Di,no,,,0,',
  ]);
});

test('the best of a student’s own links for this homework counts', async () => {
  const solved = challengeWork(SOLUTION);
  const failed = await submissionLink('Ada', challengeWork([]));
  const old = await codeOf({
    title: 'Week 0',
    name: 'Ada',
    work: [solved],
  });
  const of = async (...links: string[]) =>
    (await grade(['name,link', ...links].join('\nAda,'))).verdicts;
  expect(await of(await submissionLink('Ada', solved), failed)).toEqual(['Ada: yes']);
  expect(await of(failed, await submissionLink('Bo', solved), `#/submission/${old}`)).toEqual([
    'Ada: no',
    'Ada: yes',
  ]);
});

test.each([
  ['another title', 'Week 0', 'Week 0'],
  ['the same title', 'Week 1', 'Week 1 (2)'],
  ['no title', '', 'Untitled'],
])('a link for other tasks with %s has its own total', async (_, title, shown) => {
  const stray = (name: string) => codeOf({ title, name, work: [challengeWork(SOLUTION)] });
  const input = [
    'name,link',
    `Cy,#/submission/${await stray('Cy')}`,
    `Ada,${await linkOf('Ada')}`,
    `Ada,#/submission/${await stray('Ada')}`,
    `Bo,${await linkOf('Bo')}`,
    `Di,${await linkOf('Di')}`,
  ].join('\n');
  const { rows, verdicts, stderr } = await grade(input);
  expect(rows.map((row) => [row.homework, row['list name'], row.total].join(' '))).toEqual([
    `${shown} Cy 1`,
    'Week 1 Ada 0',
    `${shown} Ada 1`,
    'Week 1 Bo 0',
    'Week 1 Di 0',
  ]);
  expect(stderr).toContain(`(Cy): A link is for “${shown}”, not “Week 1”.`);
  expect(verdicts.join(', ')).toBe('Cy: yes, Ada: no, Ada: yes, Bo: no, Di: no');
});

test('links in an earlier format and in the newest are for one homework', async () => {
  const content = { title: 'Week 1', name: 'Bo', work: [drillWork('Bo')] };
  const earlier = `#/submission/${await earlierCode('isrscope-submission/2', content)}`;
  const { rows } = await grade([earlier, await submissionLink('Ada', drillWork('Ada'))].join('\n'));
  expect(rows.map((row) => [row.homework, row.total])).toEqual([
    [undefined, '1'],
    [undefined, '1'],
  ]);
});

test('a corrected name is graded with its first variants, and noted', async () => {
  const code = await codeOf({
    title: '',
    name: 'Ada Byron',
    correctedFrom: 'Ada Byrno',
    work: [drillWork('Ada Byrno')],
  });
  const { verdicts, rows } = await grade(`name,link\nAda Byron,#/submission/${code}`);
  expect(verdicts).toEqual(['Ada Byron: yes']);
  expect(rows[0]?.notes).toContain('“Ada Byrno”');
});

describe('classmates', () => {
  async function classOf(...pairs: [listed: string, typed: string, id?: string][]) {
    const rows = pairs.map(
      async ([listed, typed, id = ''], at) => `${listed},${id},${await linkOf(typed, at)}`,
    );
    return grade(['姓名,学号,链接', ...(await Promise.all(rows))].join('\n'));
  }

  test('who fit the same initial are graded and flagged', async () => {
    const { verdicts, rows } = await classOf(['Ada Byron', 'A. Byron'], ['Alan Byron', 'Alan B']);
    expect(verdicts).toEqual(['Ada Byron: no', 'Alan Byron: no']);
    expect(rows.map(({ notes }) => notes)).toEqual([
      'The link’s name could mean “Alan Byron”.',
      '',
    ]);
  });

  test('cannot hand in the other’s link', async () => {
    const link = await linkOf('Li Yang');
    const { verdicts } = await grade(`Name,Link\nLi Yang,${link}\nYang Li,${link}`);
    expect(verdicts).toEqual(['Li Yang: no', 'Yang Li: wrong-name']);
  });

  test('who typed the other’s word order are graded and flagged', async () => {
    const { verdicts, rows } = await grade(
      `Name,Link\nLi Yang,\nYang Li,${await linkOf('Li Yang')}`,
    );
    expect(verdicts).toEqual(['Li Yang: missing', 'Yang Li: no']);
    expect(rows[1]?.notes).toBe('The link’s name could mean “Li Yang”.');
  });

  test('are told apart by their ids or their accents', async () => {
    const { rows } = await classOf(
      ['王伟', '王伟', '1'],
      ['王伟', '王伟', '2'],
      ['王 伟', '王伟', '1'],
      ['Hùng', 'Hung'],
      ['Hưng', 'Hung'],
    );
    expect(rows.map((row) => row['list name'])).toEqual(['王伟', '王伟', 'Hùng', 'Hưng']);
    expect(rows[1]?.notes).toContain('This one has the id “2”');
  });
});

test('a workbook is rejected with advice', async () => {
  const { code, stderr } = await cli(['grade', '-'], Buffer.from('PK\u0003\u0004\u0014\u0000'));
  expect(code).toBe(2);
  expect(stderr).toContain('Save a spreadsheet as CSV');
});

test('every student is either graded or reported with a line of their own', async () => {
  type Form = (link: string) => string;
  const READABLE: Form[] = [
    (link) => link,
    (link) => `Here:\n${link}\n\n> ${link}`,
    (link) => `<a href="${link}">${link}</a>`,
    (link) => link.replaceAll(/.{50}/g, '$&\n> '),
    (link) => `https://scan.example/?u=${encodeURIComponent(link)}&x`.replaceAll(/.{57}/g, '$&=\n'),
  ];
  const UNREADABLE: Form[] = [
    (link) => link.slice(0, -30),
    (link) => link.slice(0, 28),
    (link) => link.toLowerCase(),
    (link) => link.replace('z1.', 'z9.'),
    (link) => link.replace('submission', 'homework'),
    (link) => `https://scan.example/${btoa(link)}`,
    (link) => `Content-Transfer-Encoding: base64\n\n${btoa(link)}`,
    () => 'It is attached.',
  ];
  const layouts = [
    ...[',', ';', '\t'].map((gap) => ({
      head: `Week 1\nStudent${gap}Link\n`,
      item: (name: string, body: string) => `${name}${gap}"${body.replaceAll('"', '""')}"\n`,
    })),
    { head: '', item: (name: string, body: string) => `From: ${name}\n\n${body}\n\n` },
    { head: '', item: (_: string, body: string) => `${body}\n\n` },
  ];
  await fc.assert(
    fc.property(
      fc.constantFrom(...layouts),
      fc.array(fc.constantFrom(...READABLE, ...UNREADABLE), { maxLength: 8 }),
      fc.constantFrom('\n', '\r\n'),
      async ({ head, item }, forms, lineEnd) => {
        let text = head;
        const students = [];
        for (const [at, form] of [...forms, ...READABLE.slice(0, 1)].entries()) {
          const [name, from] = [`Student ${at}`, text.split('\n').length];
          text += item(name, form(await linkOf(name)));
          students.push({
            name,
            from,
            to: text.split('\n').length,
            isReadable: READABLE.includes(form),
          });
        }
        const { verdicts, stderr } = await grade(text.replaceAll('\n', lineEnd));
        const reported = stderr.match(/(?<=^Line |ignored: .*)\d+/gm)?.map(Number) ?? [];
        for (const { name, from, to, isReadable } of students) {
          expect(verdicts.filter((one) => one === `${name}: no`)).toHaveLength(Number(isReadable));
          expect(isReadable || reported.some((line) => from <= line && line < to), text).toBe(true);
        }
      },
    ),
    { numRuns: caseCount(30) },
  );
});
