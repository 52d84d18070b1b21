import { csvParse } from 'd3';
import { describe, expect, test } from 'vitest';
import { csvByStudent, csvByTask } from './grades';

describe.each([
  ['by task', csvByTask, 'name'],
  ['by student', csvByStudent, 'list name'],
])('the CSV %s', (_, csv, column) => {
  function cellOf(listName: string) {
    const students = [{ file: '', line: 2, listName, ids: [], links: [], problems: [] }];
    const roster = { students, files: [], unused: [], repeats: 0, copies: [], homeworks: [] };
    return csvParse(csv(roster, new Map()))[0]?.[column];
  }

  test('has no character that could reorder the following cells, or hide a formula', () => {
    expect(cellOf('Eve\u202e sey\u2067')).toBe('Eve sey');
    expect(cellOf('\u202a=1+1')).toBe("'=1+1");
    expect(cellOf('שרה')).toBe('שרה');
  });

  test.each([
    '=1+1',
    ' +A1',
    '-2',
    '@A1',
    '＝A1',
    '007',
    '1e5',
    '1,5',
    '50%',
    'May 5',
    'TRUE',
    '#N/A',
  ])('marks %j as text', (name) => {
    expect(cellOf(name)).toBe(`'${name}`);
  });

  test.each(['O’Neil, "Bo"', 'Anne-Marie', 'May', 'Jane 2', 's1024', '李雷 2'])(
    'keeps %j',
    (name) => {
      expect(cellOf(name)).toBe(name);
    },
  );

  test('lets no name begin another cell or row', () => {
    expect(cellOf('Ada;=A1\n=A2')).toBe("Ada;'=A1 =A2");
    expect(cellOf('\t=A1')).toBe("' =A1");
  });
});
