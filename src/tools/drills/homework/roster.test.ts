import { expect, test } from 'vitest';
import { drillWork, submissionLink } from '../worker/testing/submissions';
import { readClassList } from './class-list';
import { countsOf } from './class-report';
import { nameOf, rosterOf } from './roster';

const linkOf = (name: string) => submissionLink(name, drillWork(name));
const rosterIn = async (...texts: string[]) =>
  rosterOf(
    await Promise.all(
      texts.map(async (text, at) => ({ file: `${at}.csv`, ...(await readClassList(text)) })),
    ),
  );
const SPELLINGS = ['Ada Byron', 'Byron Ada', 'Ada K. Byron', 'A. Byron'];

test.each(['Email', 'SIS User ID', 'Student number', 'Username'])(
  '%s decides who is one student, in one file or two',
  async (column) => {
    const header = `Name,${column},Link\n`;
    const first = `Ada Byron,a1,${await linkOf('Ada Byron')}\n`;
    for (const name of SPELLINGS)
      for (const id of ['a1', 'a2']) {
        const second = `${name},${id},${await linkOf('ada byron')}\n`;
        for (const texts of [[header + first + second], [header + first, header + second]]) {
          const { students } = await rosterIn(...texts);
          expect(
            students.map(({ links }) => links.length),
            texts.join(),
          ).toEqual(id === 'a1' ? [2] : [1, 1]);
          expect(students.flatMap(({ links }) => links.map((link) => link.name))).not.toContain(
            'different',
          );
        }
      }
  },
);

test('without ids, a list has the same students however it is split into files', async () => {
  const rows = await Promise.all(SPELLINGS.map(async (name) => `${name},${await linkOf(name)}`));
  for (const split of [1, 2, 3]) {
    const { students } = await rosterIn(
      ...[rows.slice(0, split), rows.slice(split)].map((part) => ['Name,Link', ...part].join('\n')),
    );
    expect(students.map(nameOf)).toEqual(SPELLINGS);
  }
});

test('a placeholder for an id joins nobody', async () => {
  const { students } = await rosterIn(
    'Name,Email\nAda Byron,anonymous\nAda,anonymous\nBo,anonymous',
  );
  expect(students).toHaveLength(3);
});

test('a list of names alone takes its links from another file', async () => {
  const { students } = await rosterIn(
    'Name\nGarcía López, José\nDana Late\n',
    await linkOf('José García'),
  );
  expect(students.map((one) => [nameOf(one), one.links.map(({ name }) => name)])).toEqual([
    ['García López, José', ['partial']],
    ['Dana Late', []],
  ]);
});

test('whoever sends a classmate’s link is named', async () => {
  const link = await linkOf('Ada');
  expect(countsOf(await rosterIn(`From: Ada\n\n${link}\nFrom: Carl\n\n${link}`))).toContain(
    '0.csv, line 6 (Carl)',
  );
});
