import { expect, test } from 'vitest';
import { Browser } from '#app/write/all-work/testing/browser';
import { readRoute, requestOf } from '#app/ui/routes/route';
import { profileWith } from '#app/ui/saved-work/testing/tabs';
import { scenarios } from '#content/catalogue';
import { writeLesson } from '#documents/files/lesson-format';
import { readMarkdown } from '#documents/files/markdown/read';
import { asUserLesson } from '#documents/lessons/user-lesson';
import { defined } from '#sim/core/testing/defined';
import { MemoryKeyValue } from '#worker/storage/memory-key-value';
import { openTab } from '#worker/testing/worlds';
import { endState } from './end-state';
import { restoreDatabases } from './release';
import { RELEASE_0_7 as release } from './release-0-7';

const { lesson, moreLessons, mistakes } = release.expected;
const DOCUMENTS = [lesson, ...moreLessons];

test.each(DOCUMENTS)('the stored text of $source is kept to the letter', async (document) => {
  const browser = new Browser({ scenarios });
  profileWith({});
  browser.select();
  await restoreDatabases(release.storage.indexedDB);
  await browser.visit(async (tab) => {
    const loaded = await tab.ask({ type: 'loadLesson', id: document.address.replace(/.*\//, '') });
    expect(loaded.text).toBe(release.text(document.source));
    expect(loaded.mistakes).toHaveLength(
      mistakes.find(({ file }) => file === document.source)?.count ?? 0,
    );
  });
});

test.each(
  DOCUMENTS.flatMap((document) =>
    [document.link, document.notesLink].map((file) => ({ ...document, file })),
  ),
)('$file has every step, and notes only if it was made with them', async (document) => {
  const tab = openTab({ scenarios });
  const opened = await tab.ask(
    defined(requestOf(readRoute(release.text(document.file).trim()).route)),
  );
  expect(opened).not.toHaveProperty('warning');
  expect(opened.run.steps).toEqual(
    expect.arrayContaining(
      document.steps.map(({ label, frame }) => expect.objectContaining({ label, frame }) as object),
    ),
  );
  const { text } = await tab.ask({ type: 'exportLesson', id: defined(opened.run.scenarioId) });
  expect(document.notes.filter((note) => text.includes(JSON.stringify(note)))).toEqual(
    document.file === document.notesLink ? document.notes : [],
  );
});

/** A browser with a document as 0.7.0 stored it. `played` is the text that gives the lesson which its reader made. */
function tabWith(source: string, played: string) {
  const { lesson } = readMarkdown({ text: played, name: 'Old.md' });
  const lessonText = writeLesson(asUserLesson(lesson, 'my-0'));
  const store = new MemoryKeyValue();
  store.values.set(
    'lesson/my-0',
    JSON.stringify({ format: 'isrscope-document/1', source, lessonText }),
  );
  return openTab({ scenarios, openStore: () => Promise.resolve(store) });
}

const SHRINK =
  '## A follower lags\n\n```run\ndisconnect 3 1\nproduce a\nwait until isrShrink\nwait 1s\n```\n';

test('a stored document that names an old version keeps its result, also once it is edited, copied or downloaded', async () => {
  const source = `---\nkafka: "3.5"\n---\n\n${SHRINK}`;
  const tab = tabWith(source, source.replace('kafka:', 'base: kafka/3\nkafka:'));
  async function leaderEpochOf(scenarioId: string) {
    const { run } = await tab.ask({ type: 'openScenario', scenarioId, at: 0 });
    return ((await endState(tab, run.frames)) as { leaderEpoch: number }).leaderEpoch;
  }
  async function edited(id: string) {
    const { text, checksum } = await tab.ask({ type: 'loadLesson', id });
    await tab.ask({ type: 'saveLesson', id, text: `${text}\nMore.`, checksum });
    return id;
  }
  const added = async (text: string) =>
    (await tab.ask({ type: 'addLesson', text, name: 'new.md', keep: true })).id;

  expect((await tab.ask({ type: 'loadLesson', id: 'my-0' })).text).toBe(source);
  expect(await leaderEpochOf('my-0')).toBe(0);
  await tab.ask({ type: 'renameLesson', id: 'my-0', title: 'Renamed' });
  expect(await leaderEpochOf(await edited('my-0'))).toBe(0);
  const copy = await tab.ask({ type: 'copyLesson', id: 'my-0' });
  expect(await leaderEpochOf(await edited(copy.id))).toBe(0);
  const file = await tab.ask({ type: 'exportMarkdown', id: 'my-0' });
  expect(await leaderEpochOf(await added(file.text))).toBe(0);
  expect(await leaderEpochOf(await added(source))).toBe(1);
});

test('a stored document in which today’s reader finds an error still plays, and is not sent', async () => {
  const tab = tabWith(`${SHRINK}\n<!-- Pause. –>`, SHRINK);
  const { run } = await tab.ask({ type: 'openScenario', scenarioId: 'my-0', at: 0 });
  expect(run.steps.at(-1)?.name).toBe('A follower lags');
  expect(await tab.fail({ type: 'portableId', id: 'my-0', frame: 0 })).toMatchObject({
    mistake: { line: 10 },
  });
});
