import { expect, test } from 'vitest';
import { withHeadField } from './head-field';
import { readMarkdown } from './read';

const read = (text: string) => readMarkdown({ text, name: 'talk.md' }).lesson;
const RUN = '## One\n\n```run\nproduce a\n```\n';
const ABOVE = ['', '\n', '# My page\n\n', '<!-- A note. -->\n', '\ufeff'];
const HEADS = [
  '',
  '---\n---\n',
  '---\nbrokers: 4\n---\n',
  '---\ntitle: Outage\nbrokers: 4\n---\n',
  '—\nbrokers: 4\nTitle = The long\n  outage\n—\n',
  '  ---\n  title：Outage <!-- Say\nhello. -->\n  # Four.\n  brokers: 4\n  ---\n',
];
const DOCUMENTS = ABOVE.flatMap((above) => HEADS.map((head) => `${above}${head}\n${RUN}`)).filter(
  // Below a title, two rules without settings between them are only rules.
  (text) => !text.includes('page\n\n---\n---'),
);

test.each([...DOCUMENTS, `Here it is:\n\`\`\`\`md\n${RUN}\`\`\`\``])(
  'only the title of %j changes',
  (text) => {
    expect(read(withHeadField(text, 'title', '"New: #1"'))).toEqual({
      ...read(text),
      title: 'New: #1',
    });
  },
);

test('a text with mistakes keeps them', () => {
  const rest = '---\n<!-- open\n```run\n';
  expect(withHeadField(`---\ntitle: Old\n${rest}`, 'title', 'New')).toBe(
    `---\ntitle: New\n${rest}`,
  );
});
