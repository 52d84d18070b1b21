import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FileError } from '../file-error';
import { readMarkdown } from './read';

const read = (text: string) => readMarkdown({ text, name: 'talk.md' }).lesson;
const CLEAN = [
  '---',
  'title: Outage',
  'brokers: 4',
  '---',
  '',
  '## One',
  '',
  '```run',
  'produce a acks=1',
  'produce b broker=2',
  'wait 1s',
  '```',
  '',
  '## Two',
  '',
  '```run',
  'crash 1',
  'wait until election',
  '```',
  '',
  '```predict leader',
  'Who leads?',
  '- 2: It is next.',
  '- 3: It is last.',
  '```',
  '',
  'Broker 2 leads.',
  '',
  '## Again',
  '',
  '```replay',
  'acks: all',
  '```',
  '',
  '## Then {.summary}',
  '',
  'That is all.',
].join('\n');

/** What people type in the place of each of our marks. */
const SLIPS: readonly (readonly [RegExp, ...string[]])[] = [
  [
    /```(?=\w)([^`]*)```/g,
    ...['···', "'''", '´´´', '｀｀｀', '``', '’’’', '"""', '...', ':::', ''].map(
      (marks) => `${marks}$1${marks}`,
    ),
  ],
  [/(?<=```)\w+/g, '{$&}', '$&:', '.$&', '\n$&', '$&s', 'bash'],
  [/(?<=acks|broker)=/g, ':', ': ', '：', '＝', ' ', '', '-', ' = ', ':=', '=>'],
  [/(acks|broker)=/g, '--$1 ', '-$1:', '($1:'],
  [/(?<=[12])\n(?=wait|produce)/g, ' ', ', ', '; '],
  [/^## /gm, '＃＃ ', '#'],
  [/```run\n([^`]*)\n```/g, '> ```run\n> crash 1\n> ```', '- crash 1\n- wait 1s'],
  [/acks=/g, 'ack ', 'aks ', '-> '],
  [/\{\.summary\}/g, '{summary}', '{.summry}', '｛.summary｝', '{.Summary}', '{ .summary }'],
  [/^- (?=3)/gm, '-', '－ ', '· '],
  [/^---([^]*?)---/g, '--$1--', '+++$1+++', '$1'],
];

const slipped = SLIPS.flatMap(
  ([mark, ...typed]) =>
    [...CLEAN.matchAll(mark)].flatMap(({ 0: found, index }) =>
      typed.map((slip) => {
        const once = new RegExp(mark.source, 'my');
        once.lastIndex = index;
        const line = CLEAN.slice(0, index).split('\n').length;
        return { text: CLEAN.replace(once, slip), found, slip, line };
      }),
    ),
  // Only a block of commands can be told from code by its content.
).filter(
  ({ found, slip }) =>
    found.includes('run') || !/^(bash|\$1$)/.test(slip) || found.startsWith('---'),
);

test.each(slipped)('slip %# means the same, or is an error near line $line', ({ text, line }) => {
  expect(text).not.toBe(CLEAN);
  let outcome: unknown;
  try {
    outcome = read(text);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    outcome =
      [error, ...error.others].some(
        ({ position }) => Math.abs((position?.line ?? -9) - line) <= 1,
      ) && read(CLEAN);
  }
  expect(outcome, text).toEqual(read(CLEAN));
});

test('in quotes, any such word is a record', async () => {
  const word = fc.constantFrom('acks:1', 'acks', 'broker', '1', '--', 'wait', '1s', 'broker-2');
  await fc.assert(
    fc.property(fc.array(word, { minLength: 1, maxLength: 3 }), (values) => {
      const { steps } = read(`## One\n\`\`\`run\nproduce "${values.join('" "')}"\n\`\`\``);
      expect(steps[0]?.command).toMatchObject({ values });
    }),
  );
});

test.each([
  '**Run**',
  '## Disabled: ELR',
  '#1 is the leader',
  '#kafka has the details.',
  '- crash 1\n- See who leads',
  'Try it yourself.',
  '...try again later',
  'The next step will\ninclude the leader.',
  '`crash 1`',
  'Crash 1 of the brokers.',
  'produce more records',
  '```text\ncrash 1\n```',
  '## The ISR {1, 2}',
  '\\## is a heading',
])('%j is no near miss', (text) => {
  expect(read(`${CLEAN}\n\n${text}`).steps.length).toBeGreaterThan(5);
});

test('values that only resemble an option stay records', () => {
  expect(
    read('## One\n```run\nproduce user:1 12:30 brokerage acksed start\n```').steps[0]?.command,
  ).toMatchObject({
    values: ['user:1', '12:30', 'brokerage', 'acksed', 'start'],
  });
});

test('a second lesson with the same id is an error at its line', () => {
  const carried = '````lesson a\n## One\n```run\nproduce a\n```\n````\n';
  expect(() => read(`## A\n\`\`\`include\na\n\`\`\`\n${carried}${carried}`)).toThrow(
    expect.objectContaining({ position: { line: 11 } }) as Error,
  );
});
