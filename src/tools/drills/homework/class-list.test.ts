import { describe, expect, test } from 'vitest';
import { readClassList } from './class-list';

const A = `z1.${'Ab-9_'.repeat(12)}.0123abcd`;
const B = 'z1.qrs-_T.89abcdef';
const SITE = 'https://school.example/isrscope/';
const [a, b] = [`${SITE}#/submission/${A}`, `${SITE}#/submission/${B}`];
const entriesIn = async (text: string) => (await readClassList(text)).entries;
const codesIn = async (text: string) => (await entriesIn(text)).map(({ code }) => code ?? null);
const linesIn = async (text: string) =>
  (await entriesIn(text)).map(({ line, code, problem }) => [line, code ?? problem]);
const submissionsIn = async (text: string) =>
  (await entriesIn(text)).map(({ name = null, code = null }) => ({ name, code }));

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
  ])('can have %s', async (_, text) => {
    expect(await codesIn(text)).toEqual([A, B]);
  });

  test.each(['\n', '\r\n> > ', ' \n', '\r', '=\n'])(
    'can be wrapped with %j at any width',
    async (wrap) => {
      for (let width = 20; width < a.length; width += 1) {
        const link = a.replaceAll(new RegExp(`.{${width}}`, 'g'), `$&${wrap}`);
        expect(await codesIn(`Hello,\n${link}\nAda\n${b}`), `width ${width}`).toEqual([A, B]);
      }
    },
  );

  test('keeps the place of a link that ends early, wherever it does', async () => {
    for (let length = SITE.length; length < a.length; length += 1)
      expect(await codesIn(`${a.slice(0, length)}\n${b}`), `length ${length}`).toEqual([null, B]);
    expect(await codesIn(`From Ada: ${a.slice(0, -12)}\nFrom Bo: ${b}`)).toEqual([null, B]);
  });

  test('shows a link that was handed in twice', async () => {
    expect(await codesIn(`<${a}>\n<${a}>`)).toEqual([A, A]);
  });

  test('has none in other texts', async () => {
    for (const text of ['', 'Hello', `${SITE}#/homework/${A}`, 'Name,Link\n'])
      expect((await codesIn(text)).filter(Boolean)).toEqual([]);
  });

  test('gives the lines of a table without a name column that have no link', async () => {
    const text = `Wer,Abgabe\nAda,${a}\n\nBo,\nCy,https://short.example/x`;
    expect(await readClassList(text)).toMatchObject({ nameColumns: [], ignoredLines: [1, 4] });
    expect(await linesIn(text)).toEqual([
      [2, A],
      [5, 'otherUrl'],
    ]);
  });

  test('takes both "From" lines of a mailbox for one mail', async () => {
    const mail = (body: string) => `From a@b.example Sat Jan  2 2027\nFrom: Ada\n\n${body}\n`;
    expect(await linesIn(mail(a) + mail('It is attached.'))).toEqual([
      [4, A],
      [5, 'mailWithoutLink'],
    ]);
  });
});

describe('a saved mail', () => {
  const inBase64 = (text: string, encoding: BufferEncoding = 'utf8') =>
    Buffer.from(text, encoding).toString('base64').replaceAll(/.{76}/g, '$&\n');
  const part = (type: string, text: string, encoding?: BufferEncoding) =>
    `Content-Type: ${type}\nContent-Transfer-Encoding: base64\n\n${inBase64(text, encoding)}\n`;
  const multipart = (kind: string, ...parts: string[]) =>
    `Content-Type: multipart/${kind};\n boundary="${kind}"\n\n${parts.map((one) => `--${kind}\n${one}\n`).join('')}--${kind}--\n`;
  const FROM =
    'Received: by mx.example;\n Sat, 2 Jan 2027\nFrom: =?UTF-8?B?5p2O6Zu3?= <li@b.example>\n';
  const QUOTE = `\n\nFrom: Teacher\nSent: Monday\n\n> ${SITE}#/homework/${B}`;

  describe.each([
    ['base64', FROM + part('text/plain', a)],
    ['UTF-16', FROM + part('text/plain; charset=utf-16le', a, 'utf16le')],
    ['its sender last', part('text/plain', a).replace('\n\n', `\n${FROM}\n`)],
    [
      'quoted-printable escapes',
      `${FROM}Content-Transfer-Encoding: quoted-printable\n\n${a.replace('#', '=23').replaceAll('.', '=2E=\n')}\n`,
    ],
    ['only HTML', FROM + part('text/html', `<a href="${a}">mine</a>`)],
    [
      'the link only in its HTML',
      FROM +
        multipart(
          'alternative',
          part('text/plain', 'mine'),
          part('text/html', `<a href="${a}">mine</a>`),
        ),
    ],
    [
      'an attachment after a quotation',
      FROM +
        multipart(
          'mixed',
          `\nIt is attached.${QUOTE}`,
          `Content-Disposition: attachment\n${part('text/plain', a)}`,
        ),
    ],
    [
      'an attached mail',
      FROM +
        multipart('mixed', `Content-Type: message/rfc822\n\nFrom: Bo\n${part('text/plain', a)}`),
    ],
  ])('with %s', (_, mail) => {
    test('is read alone', async () => {
      expect(await entriesIn(mail.replaceAll('\n', '\r\n'))).toEqual([
        { line: 1, code: A, sender: '李雷 <li@b.example>' },
      ]);
    });

    test('is read with spaces after its lines', async () => {
      expect(await codesIn(mail.replaceAll('\n', '  \n'))).toEqual([A]);
    });

    test('does not hide a link that is pasted after it', async () => {
      expect(await codesIn(`${mail}\n${b}`)).toEqual([A, B]);
    });

    test('is read in a mailbox, and between pasted mails', async () => {
      const boxed = `From li@b.example Sat Jan  2 2027\n${mail}\n`;
      expect(await codesIn(boxed + boxed)).toEqual([A, A]);
      expect(await codesIn(`From: Bo\n${b}\n\n${mail}\nFrom: Bo\n${b}`)).toEqual([B, A, B]);
    });
  });

  test('without a link is reported at its first line', async () => {
    expect(await linesIn(`${b}\n\n${FROM}${part('text/plain', 'Sorry')}`)).toEqual([
      [1, B],
      [3, 'mailWithoutLink'],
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
  ])('can have %s', async (_, text) => {
    expect(await submissionsIn(text)).toEqual([
      { name: 'Lovelace, Ada', code: A },
      { name: 'Cy', code: null },
      { name: '李雷', code: B },
    ]);
  });

  test('takes the name that a form asked for if the account has none', async () => {
    expect(await submissionsIn(`Name,Your name,Link\n,Ada,${a}\n,,${b}`)).toEqual([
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
  ])('finds the name under %s', async (titles, cells) => {
    expect(await submissionsIn(`${titles},Link\n${cells},${a}`)).toEqual([
      { name: 'Ada Byron', code: A },
    ]);
  });

  test('does not claim to have read names from an empty column', async () => {
    expect((await readClassList(`Name,Link\n,${a}`)).nameColumns).toEqual([]);
  });

  test('loses no row to a stray quote or a final equals sign', async () => {
    expect(await linesIn(`Name,Link\nAda,"${a}\nBo,x=\n"Cy",${b}`)).toEqual([
      [2, A],
      [3, 'rowWithoutLink'],
      [4, B],
    ]);
  });
});
