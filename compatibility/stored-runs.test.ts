import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { beforeEach, describe, expect, test } from 'vitest';
import { scenarios } from '../src/lessons/catalogue';
import { IndexedDbKeyValue } from '../src/worker/storage/indexed-db';
import { contents } from '../src/worker/testing/stored';
import { openTab, type Tab } from '../src/worker/testing/worlds';
import { expected, releasedText, restoreDatabases, storageDump } from './release';

const dumped = storageDump.indexedDB[0]?.stores['keyval'] ?? {};

/** The state at the last frame of the open run, in the shape of `expected.json`. */
async function endState(tab: Tab, frameCount: number): Promise<unknown> {
  const range = { from: frameCount - 1, to: frameCount, columns: 50 };
  const { frames } = await tab.ask({ type: 'frames', ...range });
  if (frames[0] === undefined) throw new Error('The run has no last frame.');
  const { partition, brokers } = frames[0].view;
  const { leader, leaderEpoch, isr, highWatermark } = partition;
  const logs = brokers.map(({ brokerId, log }) => [
    brokerId,
    log.records.map(({ offset, leaderEpoch, value }) => [offset, leaderEpoch, value]),
  ]);
  return { leader, leaderEpoch, isr, highWatermark, logs: Object.fromEntries(logs) as unknown };
}

/** Stored entries with their values parsed, without the playheads, which opening a run may move. */
function runData(entries: Iterable<[string, unknown]>): Map<string, unknown> {
  const kept = [...entries].filter(([key]) => !key.endsWith('/playhead'));
  return new Map(kept.map(([key, text]) => [key, JSON.parse(String(text))]));
}

describe('the released IndexedDB database', () => {
  let tab: Tab;

  beforeEach(async () => {
    globalThis.indexedDB = new IDBFactory();
    await restoreDatabases(storageDump.indexedDB);
    tab = openTab({ scenarios, openStore: () => IndexedDbKeyValue.open() });
  });

  test('lists every run, newest first', async () => {
    const { catalogue } = await tab.ask({ type: 'catalogue' });
    expect(catalogue.runs).toMatchObject(
      expected.runs.toReversed().map(({ runId, title }) => ({ runId, title, problem: null })),
    );
  });

  test.each(expected.runs)('opens $name at its playhead, complete', async (released) => {
    const { runId, title, steps, frames, end } = released;
    const { run, frame } = await tab.ask({ type: 'openRun', runId, frame: null });
    expect(run).toMatchObject({
      title,
      steps,
      frames,
      storage: { kind: 'indexeddb', trouble: null },
    });
    expect(frame).toBe(Number(dumped[`run/${runId}/playhead`]));
    expect(await endState(tab, frames)).toEqual(end);
  });

  test.each(expected.runs)('exports $name as the released file', async ({ runId, file }) => {
    const { text } = await tab.ask({ type: 'exportRun', runId });
    expect(JSON.parse(text)).toEqual(JSON.parse(releasedText(file)));
  });

  test.each(expected.runs)('stores a new command in $name', async ({ runId, steps, frames }) => {
    await tab.ask({ type: 'openRun', runId, frame: null });
    const command = { type: 'produce', acks: '1', values: ['new'] } as const;
    const extended = await tab.ask({ type: 'perform', command, after: frames - 1 });
    const nextVisit = openTab({ scenarios, openStore: () => IndexedDbKeyValue.open() });
    const { run } = await nextVisit.ask({ type: 'openLast' });
    expect(run).toMatchObject({
      runId: extended.run.runId,
      steps: steps + 1,
      storage: { trouble: null },
    });
  });

  test('reopens the last run, and can redo the command that was undone in it', async () => {
    const { run } = await tab.ask({ type: 'openLast' });
    expect(run).toMatchObject({ runId: 'run-a9bd2ca5', steps: 5 });
    expect((await tab.ask({ type: 'redo' })).run.steps).toBe(6);
  });

  test.each([
    ['run-3c64298e', 'slow-follower@b5e811f8'],
    ['run-a9bd2ca5', 'shrink-recover-fence@7864ef0f'],
  ])('keeps the branch %s attached to its scenario', async (runId, parentId) => {
    const { run } = await tab.ask({ type: 'openRun', runId, frame: null });
    expect(run.family).toMatchObject([{ runId: parentId }, { runId, parentId }]);
  });

  test('holds the same data after its runs and scenarios were opened', async () => {
    for (const url of expected.visited) {
      const scenarioId = url.slice(url.lastIndexOf('/') + 1);
      const { run } = await tab.ask({ type: 'openScenario', scenarioId, at: null });
      expect(run.storage.trouble).toBeNull();
    }
    // The run that was open last is also the last of this list, so the session key ends up as it was.
    for (const { runId } of expected.runs) await tab.ask({ type: 'openRun', runId, frame: null });
    const stored = await contents(await IndexedDbKeyValue.open());
    expect(runData(stored)).toEqual(runData(Object.entries(dumped)));
  });
});

test.each(expected.runs)('the exported run $name imports, complete', async (released) => {
  const { file, title, steps, frames, end } = released;
  const tab = openTab({ scenarios });
  const { run } = await tab.ask({ type: 'importRun', text: releasedText(file) });
  expect(run).toMatchObject({ title, steps, frames });
  expect(await endState(tab, frames)).toEqual(end);
  const { text } = await tab.ask({ type: 'exportRun', runId: run.runId });
  expect(JSON.parse(text)).toEqual(JSON.parse(releasedText(file)));
});
