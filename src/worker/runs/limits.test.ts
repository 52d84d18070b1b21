import { describe, expect, test } from 'vitest';
import type { Command } from '../../core/command';
import { RUN_FRAMES_MAX } from '../../core/limits';
import type { LongTask } from '../../app/run/simulator';
import { defined } from '../../core/testing/defined';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { busyRunFile, enlarged, TEN_MINUTES } from '../testing/long-runs';
import { openTab } from '../testing/worlds';

const PRODUCE: Command = { type: 'produce', acks: 'all', values: ['a'] };
const TEN_SECONDS: Command = { type: 'advanceClock', ms: 10_000 };

/** One browser profile. Its tabs pause at every chance, and the user cancels once `cancelsAt` holds. */
function profile() {
  const store = new MemoryKeyValue();
  const user = {
    seen: [] as (LongTask | null)[],
    cancelsAt: (() => false) as (progress: LongTask) => boolean,
  };
  const visit = (intervalMs = 0) => {
    const report = (progress: LongTask | null): void => {
      user.seen.push(progress);
      if (progress === null || !user.cancelsAt(progress)) return;
      progress.controller.abort();
    };
    const openStore = () => Promise.resolve(store);
    return openTab({ openStore, onProgress: report, pauseEveryMs: intervalMs });
  };
  const contents = async () => {
    const keys = await store.keys();
    return { keys, values: await store.read(keys) };
  };
  return { store, user, visit, contents };
}

const halfway = ({ share }: LongTask): boolean => (share ?? 0) > 0.5;

describe('a long task', () => {
  test('reports rising progress, and then its end', async () => {
    const { user, visit } = profile();
    await visit().ask({
      type: 'importRun',
      text: busyRunFile([TEN_SECONDS, PRODUCE, TEN_SECONDS]),
    });
    const shares = user.seen.flatMap((progress) => progress?.share ?? []);
    expect(shares.length).toBeGreaterThan(20);
    expect(shares).toEqual(shares.toSorted((one, other) => one - other));
    expect(shares.at(-1)).toBeCloseTo(1, 1);
    expect(user.seen[0]?.activity).toBe('Replaying “Busy”…');
    expect(user.seen.at(-1)).toBeNull();
  });

  test('stores nothing of a file whose opening is cancelled', async () => {
    const { user, visit, contents } = profile();
    user.cancelsAt = halfway;
    const failure = await visit().fail({ type: 'importRun', text: busyRunFile([TEN_SECONDS]) });
    expect(failure.kind).toBe('cancelled');
    expect((await contents()).keys).toEqual([]);
  });

  test.each([
    ['at the end', 1],
    ['on a branch', 0],
  ])('leaves the run as it was when a command %s is cancelled', async (_, after) => {
    const { user, visit, contents } = profile();
    const tab = visit();
    const { run } = await tab.ask({ type: 'importRun', text: busyRunFile([PRODUCE]) });
    const stored = await contents();
    user.cancelsAt = halfway;
    expect((await tab.fail({ type: 'perform', command: TEN_SECONDS, after })).kind).toBe(
      'cancelled',
    );
    expect(await contents()).toEqual(stored);
    expect((await tab.ask({ type: 'openRun', frame: null })).run).toEqual(run);

    user.cancelsAt = () => false;
    const done = await tab.ask({ type: 'perform', command: TEN_SECONDS, after });
    expect((await visit().ask({ type: 'openLast' })).run).toEqual(done.run);
  });

  test('names the run whose restore is cancelled, which can then be deleted', async () => {
    const { user, visit, contents } = profile();
    const { run } = await visit().ask({ type: 'importRun', text: busyRunFile([TEN_SECONDS]) });
    const stored = await contents();
    user.cancelsAt = halfway;
    const tab = visit();
    expect(await tab.fail({ type: 'openLast' })).toMatchObject({
      kind: 'cancelled',
      unopenedRunId: run.runId,
    });
    expect(await contents()).toEqual(stored);
    await tab.ask({ type: 'deleteRun', runId: run.runId });
    expect((await tab.ask({ type: 'catalogue' })).catalogue.runs).toEqual([]);
  });

  test.each(['Replaying', 'Comparing'])('cancels a comparison while %s', async (activity) => {
    const { user, visit } = profile();
    const tab = visit();
    const { run } = await tab.ask({ type: 'importRun', text: busyRunFile([PRODUCE, TEN_SECONDS]) });
    const source = {
      kind: 'changes',
      run: run.runId,
      changes: { minInsyncReplicas: '3' },
    } as const;
    user.cancelsAt = (progress) => progress.activity.startsWith(activity);
    expect((await tab.fail({ type: 'openComparison', source })).kind).toBe('cancelled');
    user.cancelsAt = () => false;
    const { comparison } = await tab.ask({ type: 'openComparison', source });
    expect(comparison.instants).toBeGreaterThan(1);
  });

  test('ignores a Cancel that was meant for an earlier task', async () => {
    const { user, visit } = profile();
    const tab = visit();
    await tab.ask({ type: 'importRun', text: busyRunFile([PRODUCE]) });
    const earlier = defined(user.seen[0]).controller;
    user.cancelsAt = () => {
      earlier.abort();
      return false;
    };
    expect((await tab.ask({ type: 'perform', command: TEN_SECONDS, after: 1 })).run.steps).toBe(2);
  });
});

describe('the limits of a run', () => {
  test('stop a single command that makes too many frames, and keep the run', async () => {
    const tab = openTab();
    const { run } = await tab.ask({ type: 'importRun', text: busyRunFile([], true) });
    const failure = await tab.fail({ type: 'perform', command: TEN_MINUTES, after: 0 });
    expect(failure.kind).toBe('limit');
    expect(failure.reason).toContain('limit of 500,000 frames. Advance the clock by less time');
    expect((await tab.ask({ type: 'openRun', frame: null })).run).toEqual(run);
  });

  test('reject a file with endless background traffic, and name its command', async () => {
    const text = busyRunFile(Array.from({ length: 1_000 }, () => TEN_MINUTES));
    const failure = await openTab().fail({ type: 'importRun', text });
    expect(failure).toMatchObject({ kind: 'limit', field: 'commands[2]' });
    expect(failure.reason).toContain('limit of 3,000,000 messages and timers');
  });

  test('let a larger stored run be listed, exported and opened, but not restored unasked', async () => {
    const { store, visit, contents } = profile();
    const { run } = await visit().ask({ type: 'importRun', text: busyRunFile([], true) });
    const { runId } = run;
    const [head] = await store.read([`run/${runId}`]);
    const commands: Command[] = [{ type: 'advanceClock', ms: 330_000 }];
    const puts = enlarged(runId, head, { commands, frames: RUN_FRAMES_MAX + 1 });
    await store.write({ puts, deletes: [] });
    const stored = await contents();

    const tab = visit(Infinity);
    const notOpened = { kind: 'limit', unopenedRunId: runId };
    expect(await tab.fail({ type: 'openLast' })).toMatchObject(notOpened);
    expect(await tab.fail({ type: 'openRun', runId, frame: 0 })).toMatchObject(notOpened);
    expect(await contents()).toEqual(stored);
    const [listed] = (await tab.ask({ type: 'catalogue' })).catalogue.runs;
    expect(listed?.problem).toContain('more than 500,000 frames');
    const { text } = await tab.ask({ type: 'exportRun', runId });
    expect(JSON.parse(text)).toMatchObject({ title: 'Busy', commands });

    const opened = await tab.ask({ type: 'openRun', runId, frame: null, ignoresSize: true });
    expect(opened.run.frames).toBeGreaterThan(RUN_FRAMES_MAX);
    expect(opened.run.storage).toEqual({ kind: 'indexeddb', trouble: null });
    const after = opened.run.frames - 1;
    expect((await tab.fail({ type: 'perform', command: PRODUCE, after })).kind).toBe('limit');
    expect((await tab.ask({ type: 'perform', command: PRODUCE, after: 100 })).run.steps).toBe(2);
  });
});
