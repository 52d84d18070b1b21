import { csvParse } from 'd3';
import { describe, expect, test } from 'vitest';
import { csvOf, submissionsIn } from './class-list';

const A = `z1.${'Ab-9_'.repeat(12)}.0123abcd`;
const B = 'z1.qrs-_T.89abcdef';
const SITE = 'https://school.example/isrscope/';
const [a, b] = [`${SITE}#/submission/${A}`, `${SITE}#/submission/${B}`];
const codesIn = (text: string) => submissionsIn(text).map(({ code }) => code);

describe('a text with links', () => {
  test.each([
    ['lines', `${a}\n${b}\n`],
    ['a byte order mark and CRLF', `\ufeff${a}\r\n\r\n${b}\r\n`],
    ['commas', `${a},${b}`],
    ['names', `Ada:${a}\nBo\t${b}`],
    ['sentences', `Here (${a}). 我的作业：${b}谢谢`],
    ['JSON', JSON.stringify([{ link: a }, { link: b }])],
    ['HTML', `<a href="${a}">${a}</a><a href="${b}">mine</a>`],
    ['Markdown and Slack', `[${a}](${a}) <${b}|${b}>`],
    ['Outlook', `${a}<${a}>\n${b} <${b}>`],
    [
      'redirects',
      `https://scan.example/?url=${encodeURIComponent(encodeURIComponent(a))}&x=1\n${b}`,
    ],
    ['a saved mail', `${a}\n${b}`.replaceAll(/.{40}/g, '$&=\r\n')],
    [
      'a quotation and a signature',
      `${a}\n\n> Do this:\n> ${SITE}#/homework/${B}\n${SITE}#me\n${b}`,
    ],
  ])('can have %s', (_, text) => {
    expect(codesIn(text)).toEqual([A, B]);
  });

  test.each(['\n', '\r\n> > ', ' \n', '\r'])('can be wrapped with %j at any width', (wrap) => {
    for (let width = 20; width < a.length; width += 1) {
      const link = a.replaceAll(new RegExp(`.{${width}}`, 'g'), `$&${wrap}`);
      expect(codesIn(`Hello,\n${link}\nAda\n${b}`), `width ${width}`).toEqual([A, B]);
    }
  });

  test('keeps the place of a link that ends early, wherever it does', () => {
    for (let length = SITE.length; length < a.length; length += 1)
      expect(codesIn(`${a.slice(0, length)}\n${b}`), `length ${length}`).toEqual([null, B]);
    expect(codesIn(`From Ada: ${a.slice(0, -12)}\nFrom Bo: ${b}`)).toEqual([null, B]);
  });

  test('shows a link that was handed in twice', () => {
    expect(codesIn(`<${a}>\n<${a}>`)).toEqual([A, A]);
  });

  test('has none in other texts', () => {
    for (const text of ['', 'Hello', `${SITE}#/homework/${A}`, 'Name,Link\n'])
      expect(codesIn(text)).toEqual([]);
  });
});

describe('a table with names', () => {
  const table = (separator: string, title = 'Name') =>
    [
      ['Timestamp', title, 'Link'],
      ['2025/01/01 9:00', '"Lovelace, Ada"', a],
      ['', '', ''],
      ['2025/01/01 9:05', 'Cy', 'sorry'],
      ['2025/01/01 9:10', ' 李雷 ', `"Mine:\n${b}"`],
    ]
      .map((row) => row.join(separator))
      .join('\r\n');

  test.each([
    ['commas', table(',')],
    ['semicolons', `\ufeffsep=;\r\n${table(';')}`],
    ['tabs', table('\t', '姓名')],
    ['a question for a title', table(',', '"What is your full name?"')],
    ['a code fence', ['```csv', table(','), '```'].join('\n')],
    ['a title above it', `Homework 1,,\n\n${table(',', 'student_name')}`],
  ])('can have %s', (_, text) => {
    expect(submissionsIn(text)).toEqual([
      { name: 'Lovelace, Ada', code: A },
      { name: 'Cy', code: null },
      { name: '李雷', code: B },
    ]);
  });

  test('takes the name that a form asked for if the account has none', () => {
    expect(submissionsIn(`Name,Your name,Link\n,Ada,${a}\n,,${b}`)).toEqual([
      { name: 'Ada', code: A },
      { name: null, code: B },
    ]);
  });
});

describe('the CSV', () => {
  const cellOf = (name: string) =>
    csvParse(csvOf([{ name, task: 't', solved: 'no', attempts: 0, hints: 0 }]))[0]?.name;

  test('has five columns, and no counts for a damaged link', () => {
    expect(
      csvOf([
        { name: 'Ada', task: 'paged-again', solved: 'yes', attempts: 2, hints: 0 },
        { name: '', task: '', solved: 'damaged', attempts: null, hints: null },
      ]),
    ).toBe('name,task,solved,attempts,hints\nAda,paged-again,yes,2,0\n,,damaged,,\n');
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
