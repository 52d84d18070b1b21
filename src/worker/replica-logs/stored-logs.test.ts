import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { openScenario } from '../testing/opened';
import { contents, grownBranch, produce } from '../testing/stored';
import { FailingKeyValue, FakeBrowser, openTab, type Tab } from '../testing/worlds';

function profile() {
  const store = new FailingKeyValue(new MemoryKeyValue());
  const browser = new FakeBrowser();
  const newTab = () => openTab({ openStore: () => Promise.resolve(store), tabs: browser.tab() });
  const tamper = async (key: string, change: (text: string) => string) => {
    const [text] = await store.read([key]);
    await store.write({ puts: [[key, change(String(text))]], deletes: [] });
  };
  return { store, newTab, tamper, tab: newTab() };
}

const stored = async (tab: Tab) => (await tab.ask({ type: 'storedLogs' })).stored;
const compared = async (tab: Tab) => (await tab.ask({ type: 'compareLogs' })).comparison;
const sandbox = {
  type: 'createRun',
  title: 'Live',
  modelId: 'kafka',
  scenarioId: null,
  config: busyKafka(500),
} as const;

test.each(scenarios.map(({ id }) => id))(
  'the stored logs of %s are equal to its run',
  async (id) => {
    const { tab, frames } = await openScenario(id);
    expect(await stored(tab)).toMatchObject({ frame: frames - 1, undone: 0, isBehind: false });
    expect(await compared(tab)).toMatchObject({ kind: 'equal' });
  },
);

test('undone commands stay stored, and are compared', async () => {
  const { tab } = profile();
  await grownBranch(tab);
  await tab.ask({ type: 'undo' });
  expect(await stored(tab)).toMatchObject({ commandNumber: 6, undone: 1, isBehind: false });
  expect(await compared(tab)).toMatchObject({ kind: 'equal', commandNumber: 6 });
});

test.each([
  ['different', (text: string) => text.replace('kept', 'other')],
  ['unreadable', () => '{'],
])('a tampered log is reported as %s, and no later command repairs it', async (kind, change) => {
  const { tab, store, tamper } = profile();
  const runId = await grownBranch(tab);
  await tamper(`run/${runId}/log/1/0`, change);
  const before = await contents(store);
  expect(await compared(tab)).toMatchObject({ kind });
  const { run } = await tab.ask({ type: 'openRun', runId, frame: null });
  expect(run.storage.kind).toBe('memory');
  await tab.ask({ type: 'perform', command: produce('later'), after: run.frames - 1 });
  expect(await contents(store)).toEqual(before);
  expect(await stored(tab)).toMatchObject({ commandNumber: 6, isBehind: true });
  expect(await compared(tab)).toMatchObject({ kind });
});

test('logs that belong to other commands are not compared', async () => {
  const { tab, tamper } = profile();
  const runId = await grownBranch(tab);
  await tamper(`run/${runId}/commands/0`, (text) => text.replace('kept', 'other'));
  expect(await compared(tab)).toEqual({ kind: 'otherCommands' });
});

test('after a failed write in live play, the part that is stored is compared', async () => {
  const { tab, store } = profile();
  const { run } = await tab.ask(sandbox);
  const first = await tab.ask({ type: 'advanceLive', untilMs: run.live.endMs + 2_000 });
  const before = await compared(tab);
  store.failWith = new DOMException('', 'QuotaExceededError');
  await tab.ask({ type: 'advanceLive', untilMs: run.live.endMs + 5_000 });
  expect(await stored(tab)).toMatchObject({ frame: first.run.frames - 1, isBehind: true });
  expect(before.kind).toBe('equal');
  expect(await compared(tab)).toEqual(before);
});

test('a tab that only reads a run compares it too', async () => {
  const { tab, newTab } = profile();
  const runId = await grownBranch(tab);
  const reader = newTab();
  expect((await reader.ask({ type: 'openRun', runId, frame: null })).run.role).toBe('reader');
  expect(await compared(reader)).toMatchObject({ kind: 'equal', commandNumber: 6 });
});

test('nothing is compared of an ephemeral run, or without storage', async () => {
  const { tab } = profile();
  await tab.ask({ ...sandbox, ephemeral: true });
  expect([await stored(tab), await compared(tab)]).toEqual([
    { kind: 'nothing' },
    { kind: 'nothing' },
  ]);

  const denied = openTab({ openStore: () => Promise.reject(new Error('denied')) });
  await denied.ask(sandbox);
  expect([await stored(denied), await compared(denied)]).toEqual([
    { kind: 'unavailable' },
    { kind: 'nothing' },
  ]);
});
