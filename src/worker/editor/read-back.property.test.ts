import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { writeLesson } from '#documents/files/lesson-format';
import { readMarkdown } from '#documents/files/markdown/read';
import { anyText } from '#documents/files/markdown/testing/arbitrary';
import { readAs } from '#documents/files/read-file';
import * as limits from '#documents/lessons/lesson-limits';
import { caseCount } from '#testing/random-cases';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { openTab, type Tab } from '../testing/worlds';

const ID = 'my-0000000a';
const RUN = '## One\n\n```run\nproduce a\n```\n\n';

function browser() {
  const store = new MemoryKeyValue();
  return { store, open: () => openTab({ openStore: () => Promise.resolve(store) }) };
}

async function type(tab: Tab, text: string, checksum = '') {
  return await tab.ask({ type: 'saveLesson', id: ID, text, checksum });
}

/** A document of exactly this length, nearly all of which is in its pictures. */
function withPictures(length: number, rest = ''): string {
  const path = randomBytes(390_000).toString('hex');
  const data = `data:image/svg+xml;base64,${btoa(`<svg><path d="${path}"/></svg>`)}`;
  const count = Math.floor((length - rest.length - 1_000) / (data.length + 40));
  const steps = Array.from(
    { length: count },
    (_, at) => `## P\n\n![P][p${at}]\n\n[p${at}]: ${data}\n\n`,
  );
  return (RUN + steps.join('') + rest).padEnd(length, 'Words and more words. ');
}

const table = (cells: number) =>
  `${RUN}${`| a | b |\n| - | - |\n${'|*a*|`b`|\n'.repeat(400)}\n`.repeat(cells / 800)}`;

/** For each limit, a text whose size is the limit plus a margin. */
const AT_LIMITS: readonly ((margin: number) => string)[] = [
  (margin) => withPictures(limits.LESSON_BYTES_MAX + margin, table(8_000)),
  (margin) => RUN.padEnd(limits.LESSON_MARKDOWN_MAX + margin, '"\u0001'),
  (margin) => RUN + '\n'.repeat(limits.LESSON_LINES_MAX + margin - 7),
  (margin) =>
    `${RUN}\`\`\`run\n${'wait 0\n'.repeat(limits.LESSON_COMMANDS_MAX + margin - 1)}\`\`\``,
  (margin) => RUN + '- a\n\nb\n\n'.repeat(limits.LESSON_LIST_MAX + margin),
  (margin) => `${RUN}<!-- ${'n'.repeat(limits.BLOCK_TEXT_MAX + margin)} -->`,
  (margin) => `---\ntitle: ${'t'.repeat(200 + margin)}\n---\n${RUN}`,
];

async function expectReadBack(texts: readonly string[]): Promise<void> {
  const { open } = browser();
  const tab = open();
  let saved = await type(tab, RUN);
  for (const text of texts) saved = await type(tab, text, saved.checksum);
  const reloaded = open();
  expect(await reloaded.ask({ type: 'ownLessons' })).toMatchObject({
    entries: [{ id: ID }],
    damaged: [],
  });
  const loaded = await reloaded.ask({ type: 'loadLesson', id: ID });
  expect(loaded.text === texts.at(-1)).toBe(true);
  expect(loaded).toMatchObject({ runId: saved.runId, mistakes: saved.mistakes });
  expect(await reloaded.ask({ type: 'saveWork', entries: [] })).toMatchObject({ leftOut: [] });
  expect(readAs('lesson', await reloaded.ask({ type: 'exportLesson', id: ID })).id).toBe(ID);
}

test.each(
  AT_LIMITS.flatMap((textOf, limit) => [0, 1].map((margin) => ({ textOf, limit, margin }))),
)('what the editor stores at limit $limit plus $margin is read back', ({ textOf, margin }) =>
  expectReadBack([textOf(margin)]),
);

test('whatever is typed is read back', async () => {
  const piece = fc.oneof(
    anyText,
    fc.constantFrom(RUN, '\n', '\n\n', '## ', '---\n', '<!-- ', ' -->', '- ', '> Takeaway: '),
  );
  const text = fc.array(piece, { maxLength: 12 }).map((pieces) => RUN + pieces.join(''));
  await fc.assert(fc.property(fc.array(text, { minLength: 1, maxLength: 2 }), expectReadBack), {
    numRuns: caseCount(30),
  });
});

test('a document within its limit opens and can be sent, although 0.7.0 stored more JSON than it could read', async () => {
  const source = withPictures(limits.LESSON_BYTES_MAX);
  const lessonText = writeLesson(readMarkdown({ text: source, name: 'Big.md' }).lesson);
  expect(lessonText.length).toBeGreaterThan(limits.LESSON_BYTES_MAX);
  const { store, open } = browser();
  store.values.set(
    `lesson/${ID}`,
    JSON.stringify({ format: 'isrscope-document/1', source, lessonText }),
  );
  const tab = open();
  expect((await tab.ask({ type: 'loadLesson', id: ID })).mistakes).toEqual([]);
  const file = await tab.ask({ type: 'outgoingFile', id: ID, withNotes: false });
  expect(readAs('lesson', file).title).toBe('Big');
});

test('a lesson that another tab has deleted is stored again, also after this tab has noticed', async () => {
  const { open } = browser();
  const tab = open();
  const { checksum } = await type(tab, RUN);
  await open().ask({ type: 'deleteLesson', id: ID });
  await tab.fail({ type: 'loadLesson', id: ID });
  await tab.ask({ type: 'saveLesson', id: ID, text: `${RUN}More.`, checksum, title: 'Mine' });
  expect(await open().ask({ type: 'ownLessons' })).toMatchObject({ entries: [{ title: 'Mine' }] });
  expect((await open().ask({ type: 'loadLesson', id: ID })).text).toBe(`${RUN}More.`);
});
