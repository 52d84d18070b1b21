import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { lexer, walkTokens, type Token } from 'marked';
import { expect, test } from 'vitest';
import { cli } from '#hosts/cli/testing/terminal';

const read = (path: string) => readFileSync(path, 'utf8');

function markdownIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`);
}

const pages = [
  ...readdirSync('.').filter((name) => name.endsWith('.md')),
  ...['.github', 'compatibility', 'docs', 'e2e', 'public', 'scripts', 'src', 'vite'].flatMap(
    markdownIn,
  ),
];

function tokensOf(path: string): Token[] {
  const tokens: Token[] = [];
  void walkTokens(lexer(read(path)), (token) => void tokens.push(token));
  return tokens;
}

/** The anchors that GitHub gives a page's headings. */
function anchorsOf(path: string): string[] {
  return tokensOf(path)
    .flatMap((token) => (token.type === 'heading' ? [String(token.text)] : []))
    .map((text) =>
      text
        .toLowerCase()
        .replace(/[^\p{L}\p{N} _-]/gu, '')
        .replaceAll(' ', '-'),
    );
}

function isBroken(page: string, href: string): boolean {
  const [file = '', anchor] = href.split('#');
  const target = file === '' ? page : posix.join(posix.dirname(page), file);
  return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
}

test('a link to a missing file or heading is broken', () => {
  const links = ['check.md#read-the-verdicts', '#the-course', 'check.md#the-course', 'none.md'];
  expect(links.filter((href) => isBroken('docs/learn.md', href))).toEqual(links.slice(2));
});

test('every relative link leads to a file and a heading that exist', () => {
  const broken = pages.flatMap((page) =>
    tokensOf(page)
      .flatMap((token) =>
        token.type === 'link' || token.type === 'image' ? [String(token.href)] : [],
      )
      // The essay's routes become links between pages, which e2e/articles.spec.ts follows.
      .filter((href) => !(page.endsWith('/essay.md') && href.startsWith('#/')))
      .filter((href) => !/^(https?|data):/.test(href) && isBroken(page, href))
      .map((href) => `${page}: ${href}`),
  );
  expect(broken).toEqual([]);
});

test.each([
  [
    'docs/break-a-cluster.md',
    /^End state: [^`]*(?=\n```)/m.exec(read('docs/break-a-cluster.md'))?.[0],
  ],
  [
    'docs/formats.md',
    'End state: leader 1, leader epoch 0, ISR {1, 2, 3}, high watermark 1\n1 record was acknowledged.\nNo record was lost, duplicated or reordered, no write failed or waited longer than 1 s, and no consumer was stuck.',
  ],
])('the example file in %s runs', async (page, end) => {
  const example = tokensOf(page).find((token) => token.type === 'code' && token.lang === 'json');
  const { code, lines } = await cli(['run', '-'], example?.raw);
  const start = lines.findIndex((line) => line.startsWith('End state'));
  expect({ code, end: lines.slice(start).join('\n') }).toEqual({ code: 0, end });
});

test('every lesson in the guide to writing one runs without a problem, and so do its settings', async () => {
  const texts = (lang: string) =>
    tokensOf('docs/write-a-lesson.md').flatMap((token) =>
      token.type === 'code' && token.lang === lang ? String(token.text) : [],
    );
  const [first] = texts('markdown');
  const lessons = [
    ...texts('markdown'),
    ...texts('yaml').map((settings) => `---\n${settings}\n---\n${first}`),
  ];
  expect(lessons).toHaveLength(8);
  for (const lesson of lessons)
    expect(await cli(['run', '-'], lesson)).toMatchObject({ code: 0, stderr: '' });
});

test('the settings of “An unclean election” elect a replica from outside the ISR', async () => {
  const [, settings] =
    /```yaml\n(title: An unclean election\n[^`]*)/.exec(read('docs/write-a-lesson.md')) ?? [];
  const step = (name: string, ...lines: string[]) =>
    [`## ${name}`, '```run', ...lines, '```'].join('\n');
  const isolation = ['disconnect 2 1', 'disconnect 3 1', 'produce a', 'wait until acknowledgement'];
  const lesson = [
    `---\n${settings}---`,
    step('Alone', ...isolation, 'expect isr=1'),
    step('Elected', 'crash 1', 'wait until election', 'expect leader=2 values.2=none'),
  ];
  const { stdout, stderr } = await cli(['run', '-'], lesson.join('\n\n'));
  expect(stderr).toBe('');
  expect(stdout).toContain('End state: leader 2');
});
