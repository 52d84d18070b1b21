import { describe, expect, test } from 'vitest';
import { readClassList } from './class-list';

const A = `z1.${'Ab-9_'.repeat(12)}.0123abcd`;
const B = 'z1.qrs-_T.89abcdef';
const SITE = 'https://school.example/isrscope/';
const [a, b] = [`${SITE}#/submission/${A}`, `${SITE}#/submission/${B}`];
const entriesIn = (text: string) => readClassList(text).entries;
const codesIn = (text: string) => entriesIn(text).map(({ code }) => code ?? null);
const linesIn = (text: string) =>
  entriesIn(text).map(({ line, code, problem }) => [line, code ?? problem]);
const submissionsIn = (text: string) =>
  entriesIn(text).map(({ name = null, code = null }) => ({ name, code }));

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
      `From: Ada\n${a}\n\n> Do this:\n> ${SITE}#/homework/${B}\n${SITE}#me\n${b}`,
    ],
  ])('can have %s', (_, text) => {
    expect(codesIn(text)).toEqual([A, B]);
  });

  test.each(['\n', '\r\n> > ', ' \n', '\r', '=\n'])(
    'can be wrapped with %j at any width',
    (wrap) => {
      for (let width = 20; width < a.length; width += 1) {
        const link = a.replaceAll(new RegExp(`.{${width}}`, 'g'), `$&${wrap}`);
        expect(codesIn(`Hello,\n${link}\nAda\n${b}`), `width ${width}`).toEqual([A, B]);
      }
    },
  );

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
      expect(codesIn(text).filter(Boolean)).toEqual([]);
  });

  test('gives the lines of a table without a name column that have no link', () => {
    const text = `Wer,Abgabe\nAda,${a}\n\nBo,\nCy,https://short.example/x`;
    expect(readClassList(text)).toMatchObject({ nameColumns: [], ignoredLines: [1, 4] });
    expect(linesIn(text)).toEqual([
      [2, A],
      [5, 'otherUrl'],
    ]);
  });

  test('takes both "From" lines of a mailbox for one mail', () => {
    const mail = (body: string) => `From a@b.example Sat Jan  2 2027\nFrom: Ada\n\n${body}\n`;
    expect(linesIn(mail(a) + mail('It is attached.'))).toEqual([
      [4, A],
      [5, 'mailWithoutLink'],
    ]);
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

  test.each([
    ['Surname,Name', 'Byron,Ada'],
    ['Name,Last name', 'Ada Byron,Byron'],
    ['Name,Vorname', 'Byron,Ada'],
    ['Student,Name', '1024,Ada Byron'],
    ['File name,1. Your name (as registered)', 'a.txt,Ada Byron'],
  ])('finds the name under %s', (titles, cells) => {
    expect(submissionsIn(`${titles},Link\n${cells},${a}`)).toEqual([
      { name: 'Ada Byron', code: A },
    ]);
  });

  test('does not claim to have read names from an empty column', () => {
    expect(readClassList(`Name,Link\n,${a}`).nameColumns).toEqual([]);
  });

  test('loses no row to a stray quote or a final equals sign', () => {
    expect(linesIn(`Name,Link\nAda,"${a}\nBo,x=\n"Cy",${b}`)).toEqual([
      [2, A],
      [3, 'rowWithoutLink'],
      [4, B],
    ]);
  });
});
