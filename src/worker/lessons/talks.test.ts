import { afterEach, expect, test, vi } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { writeLesson } from '#documents/files/lesson-format';
import { readAs } from '#documents/files/read-file';
import { readShareCode } from '#documents/files/share-code';
import {
  markersIn,
  PLANTED_LESSON,
  plantedDocument,
  SHOWN_BY_TALK,
} from '#documents/files/testing/planted';
import { documentOfPlaylist } from '#documents/migrations/talk-document';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { openTab, type Tab } from '../testing/worlds';
import { TALKS_MAX } from './guests';

afterEach(() => {
  vi.useRealTimers();
});

async function addTalk(tab: Tab, title: string, scenarioId = 'leader-failover'): Promise<string> {
  const items = [{ modelId: 'kafka', scenarioId, beat: '@shown-label', note: '@step-note' }];
  const text = writeLesson(documentOfPlaylist({ title, items }));
  return (await tab.ask({ type: 'addLesson', text, name: null, keep: false, isTalk: true })).id;
}

test('only the newest documents of talks stay stored, and no list has them', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const store = new MemoryKeyValue();
  const tab = openTab({ openStore: () => Promise.resolve(store) });
  const guest = await tab.ask({ type: 'addLesson', text: PLANTED_LESSON, name: null, keep: false });
  const ids = [];
  for (let count = 0; count < TALKS_MAX + 3; count += 1) {
    vi.setSystemTime(Date.now() + 1_000);
    ids.push(await addTalk(tab, `Version ${count}`));
  }
  const keys = (await store.keys()).join();
  expect([guest.id, ...ids].filter((id) => keys.includes(id))).toEqual([guest.id, ...ids.slice(3)]);
  for (const type of ['catalogue', 'ownLessons'] as const)
    expect(JSON.stringify(await tab.ask({ type }))).not.toContain('Version ');
});

test('the link of a talk’s document carries what it shows of the user’s lessons', async () => {
  const tab = openTab();
  const own = await tab.ask({ type: 'addLesson', text: PLANTED_LESSON, name: null, keep: true });
  const id = await addTalk(tab, '@heading', own.id);
  const code = defined((await tab.ask({ type: 'portableId', id, frame: null })).id);
  expect(markersIn((await readShareCode(code)).text)).toEqual(
    // Its audience never reads the title of the lesson.
    SHOWN_BY_TALK.filter((marker) => marker !== '@title'),
  );

  const recipient = openTab();
  const { run } = await recipient.ask({ type: 'openScenario', scenarioId: code, at: null });
  const scenarioId = defined(run.steps[0]?.include).scenario;
  const included = await recipient.ask({ type: 'openScenario', scenarioId, at: '@shown-label' });
  expect(included.run.steps.at(-1)?.name).toBe('@shown-name');
});

test('a lesson that is made of a document’s run has only its captions', async () => {
  const tab = openTab();
  const { id } = await tab.ask({
    type: 'addLesson',
    text: plantedDocument(),
    name: null,
    keep: true,
  });
  const { run } = await tab.ask({ type: 'openScenario', scenarioId: id, at: 'last-slide' });
  const made = await tab.ask({ type: 'lessonFromOpenRun', runId: run.runId });
  const lesson = readAs('lesson', await tab.ask({ type: 'exportLesson', id: made.id }));
  expect(lesson.steps[0]?.beat).toEqual({ label: 'written', name: 'written', text: 'Written.' });
});
