import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { beforeEach, describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { defined } from '#sim/core/testing/defined';
import { upgradeHead } from '#documents/migrations/stored-run';
import type { Head } from '#worker/storage/stored-format';
import { IndexedDbKeyValue } from '#worker/storage/indexed-db';
import { contents } from '#worker/testing/stored';
import { openTab, type Tab } from '#worker/testing/worlds';
import { endState } from './end-state';
import {
  captionOf,
  RELEASE_0_1,
  RELEASE_0_2,
  RELEASE_0_3,
  RELEASE_0_4,
  RELEASE_0_5,
  RELEASES,
  RELEASES_SINCE_0_2,
  restoreDatabases,
  type ReleaseFolder,
  type ReleasedRun,
} from './release';
import { RELEASE_0_6 } from './release-0-6';
import { RELEASE_0_7 } from './release-0-7';
import { contentOf } from './upgraded';

const openStoredTab = (): Tab => openTab({ scenarios, openStore: () => IndexedDbKeyValue.open() });

/** A tab in a browser that holds what the release stored. */
async function restored({ storage }: ReleaseFolder<unknown>): Promise<Tab> {
  globalThis.indexedDB = new IDBFactory();
  await restoreDatabases(storage.indexedDB);
  return openStoredTab();
}

/** Stored entries with their values parsed and upgraded, without the playheads and the runs to continue, which opening a run may change. */
function runData(entries: Iterable<[string, unknown]>): Map<string, unknown> {
  const kept = [...entries].filter(([key]) => !/\/playhead$|^sandbox|^session/.test(key));
  const upgrade = (key: string, value: unknown) =>
    /^run\/[^/]+$/.test(key) ? upgradeHead(value) : value;
  return new Map(kept.map(([key, text]) => [key, upgrade(key, JSON.parse(String(text)))]));
}

describe.each(RELEASES)('the IndexedDB database of $commit', (release) => {
  const { expected } = release;
  const dumped = release.storage.indexedDB[0]?.stores['keyval'] ?? {};
  const session = JSON.parse(dumped['session'] ?? '') as { runId: string };
  let tab: Tab;

  beforeEach(async () => {
    tab = await restored(release);
  });

  test('lists every run, newest first', async () => {
    const { catalogue } = await tab.ask({ type: 'catalogue' });
    const createdSeq = ({ runId }: ReleasedRun) =>
      (JSON.parse(dumped[`run/${runId}`] ?? '') as { createdSeq: number }).createdSeq;
    expect(catalogue.runs).toMatchObject(
      expected.runs
        .toSorted((a, b) => createdSeq(b) - createdSeq(a))
        .map(({ runId, title }) => ({ runId, title, problem: null })),
    );
  });

  test('reopens the run that was open last', async () => {
    const { run, frame } = await tab.ask({ type: 'openLast' });
    // A scenario opens as it is today, so its hash can differ.
    expect(run.runId.split('@')[0]).toBe(session.runId.split('@')[0]);
    expect(frame).toBe(Number(dumped[`run/${session.runId}/playhead`]));
  });

  test.each(expected.runs)(
    'opens $name at its playhead, complete, and stores a new command in it',
    async (released) => {
      const { runId, title, frames, end, ending } = released;
      const { run, frame } = await tab.ask({ type: 'openRun', runId, frame: null });
      expect(run).toMatchObject({
        title,
        commandCount: release.commandCountOf(released),
        ...(ending && { conclusion: ending }),
        frames,
        storage: { kind: 'indexeddb', trouble: null },
      });
      expect(frame).toBe(Number(dumped[`run/${runId}/playhead`]));
      expect(await endState(tab, frames)).toEqual(end);

      const command = { type: 'produce', acks: '1', values: ['new'] } as const;
      const extended = await tab.ask({ type: 'perform', command, after: frames - 1 });
      expect((await openStoredTab().ask({ type: 'openLast' })).run).toMatchObject({
        runId: extended.run.runId,
        commandCount: release.commandCountOf(released) + 1,
        storage: { trouble: null },
      });
    },
  );

  test.each(expected.runs)(
    'exports $name with all that the released file has',
    async ({ runId, file }) => {
      const { text } = await tab.ask({ type: 'exportRun', runId });
      expect(JSON.parse(text)).toMatchObject(contentOf(release.text(file)));
    },
  );

  test('still holds all its data after its runs and scenarios were opened', async () => {
    const visited = Object.keys(dumped).flatMap((key) => /^run\/(.+@\w+)$/.exec(key)?.[1] ?? []);
    expect(visited).not.toEqual([]);
    for (const runId of [...visited, ...expected.runs.map((run) => run.runId), session.runId]) {
      const { run } = await tab.ask({ type: 'openRun', runId, frame: null });
      expect(run.storage.trouble).toBeNull();
    }
    const stored = runData(await contents(await IndexedDbKeyValue.open()));
    for (const [key, value] of runData(Object.entries(dumped)))
      expect(stored.get(key), key).toEqual(value);
  });
});

describe('the database of 6bab38c', () => {
  test('reopens the last run, and can redo the command that was undone in it', async () => {
    const tab = await restored(RELEASE_0_1);
    const { run } = await tab.ask({ type: 'openLast' });
    expect(run).toMatchObject({ runId: 'run-a9bd2ca5', commandCount: 5 });
    expect((await tab.ask({ type: 'redo' })).run.commandCount).toBe(6);
  });

  test.each([
    ['run-3c64298e', 'slow-follower@b5e811f8'],
    ['run-a9bd2ca5', 'shrink-recover-fence@7864ef0f'],
  ])('keeps the branch %s attached to its scenario', async (runId, parentId) => {
    const tab = await restored(RELEASE_0_1);
    const { run } = await tab.ask({ type: 'openRun', runId, frame: null });
    expect(run.family).toMatchObject([{ runId: parentId }, { runId, parentId }]);
  });
});

describe.each([...RELEASES, RELEASE_0_6, RELEASE_0_7])(
  'a branch of a scenario in $commit',
  (release) => {
    const heads = Object.entries(release.storage.indexedDB[0]?.stores['keyval'] ?? {})
      .filter(([key]) => /^run\/[^/]+$/.test(key))
      .map(([, text]) => JSON.parse(text) as Head);
    const branches = heads.flatMap(({ runId, forkedFrom }) =>
      forkedFrom?.runId.includes('@') === true ? { runId, parent: forkedFrom } : [],
    );

    test.each(branches)(
      '$runId has its captions, and leads to today’s scenario',
      async (branch) => {
        const tab = await restored(release);
        const { run } = await tab.ask({ type: 'openRun', runId: branch.runId, frame: null });
        const { runId, frame, step } = branch.parent;
        const parent = await tab.ask({ type: 'openRun', runId, frame });
        const today = await tab.ask({
          type: 'openScenario',
          scenarioId: defined(run.scenarioId),
          at: 0,
        });
        expect(parent).toMatchObject({ frame, run: { runId: today.run.runId } });
        expect(today.run.family).toContainEqual(
          expect.objectContaining({ runId: branch.runId, parentId: today.run.runId }),
        );
        const shared = today.run.steps.filter(({ commandNumber }) => commandNumber <= step);
        expect(run.steps.slice(0, shared.length)).toEqual(shared);
      },
    );
  },
);

describe.each(RELEASES_SINCE_0_2)('the database of $commit', (release) => {
  const { lesson } = release.expected;
  const id = lesson.address.replace('#/kafka/', '');

  test('has the own lesson, which opens and exports with all that the released file has', async () => {
    const tab = await restored(release);
    expect(await tab.ask({ type: 'ownLessons' })).toMatchObject({
      entries: [{ id, title: lesson.title }],
      damaged: [],
    });
    const { run } = await tab.ask({ type: 'openScenario', scenarioId: id, at: 0 });
    expect(run).toMatchObject({ frames: lesson.frames, storage: { trouble: null } });
    expect(run.steps).toContainEqual(
      expect.objectContaining({
        frame: lesson.captionFrame,
        text: captionOf(release),
      }),
    );
    const { text } = await tab.ask({ type: 'exportLesson', id });
    expect(JSON.parse(text)).toMatchObject(contentOf(release.text(lesson.file)));
  });
});

test.each([
  { release: RELEASE_0_2, lesson: 'deposed-leader-is-fenced', runId: 'run-f267f52e' },
  { release: RELEASE_0_3, lesson: 'disk-failure', runId: 'run-0f1aa6ad' },
  { release: RELEASE_0_4, lesson: 'leader-failover', runId: 'run-05aaf9d0' },
  { release: RELEASE_0_5, lesson: 'leader-failover', runId: 'run-attempt-7807dd5b' },
])(
  'the database of $release.commit has the solved challenge, attached to its lesson',
  async ({ release, lesson, runId }) => {
    const tab = await restored(release);
    const { run } = await tab.ask({ type: 'openRun', runId, frame: null });
    expect(run).toMatchObject({
      family: [{ runId: expect.stringMatching(`^${lesson}@`) as string }, { runId }],
      conclusion: { solvedAt: expect.any(Number) as number },
    });
  },
);

describe.each(RELEASES)('the exported runs of $commit', (release) => {
  test.each(release.expected.runs)('$name imports, complete', async (released) => {
    const { file, title, frames, end } = released;
    const tab = openTab({ scenarios });
    const { run } = await tab.ask({ type: 'importRun', text: release.text(file) });
    expect(run).toMatchObject({ title, commandCount: release.commandCountOf(released), frames });
    expect(await endState(tab, frames)).toEqual(end);
    const { text } = await tab.ask({ type: 'exportRun', runId: run.runId });
    // An empty browser lacks the own lesson that this run branched from.
    const detached = released.name === 'own-challenge' ? { scenarioId: null } : {};
    expect(JSON.parse(text)).toMatchObject({ ...contentOf(release.text(file)), ...detached });
  });
});
