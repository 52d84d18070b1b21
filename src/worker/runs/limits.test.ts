import { beforeAll, describe, expect, test, vi } from 'vitest';
import type { Command } from '#sim/core/command';
import * as limits from '#base/limits';
import { busyRunFile, enlarged } from '../testing/long-runs';
import { profile } from '../testing/profile';

/** Reaching the real limits takes a minute, so limits and runs are this much smaller. */
const SCALE = 40;
const RUN_FRAMES_MAX = limits.RUN_FRAMES_MAX / SCALE;
const RUN_WORK_MAX = limits.RUN_WORK_MAX / SCALE;
const [FRAMES, WORK] = [RUN_FRAMES_MAX.toLocaleString('en'), RUN_WORK_MAX.toLocaleString('en')];
const LONG_WAIT: Command = { type: 'advanceClock', ms: 600_000 / SCALE };
const PRODUCE: Command = { type: 'produce', acks: 'all', values: ['a'] };

const REAL_LIMITS = { ...limits };

beforeAll(() => {
  const spies = [
    vi.spyOn(limits, 'RUN_FRAMES_MAX', 'get').mockReturnValue(RUN_FRAMES_MAX as never),
    vi.spyOn(limits, 'RUN_WORK_MAX', 'get').mockReturnValue(RUN_WORK_MAX as never),
  ];
  return () => {
    for (const spy of spies) spy.mockRestore();
  };
});

test('the real limits are the documented ones', () => {
  expect(REAL_LIMITS).toMatchObject({ RUN_FRAMES_MAX: 500_000, RUN_WORK_MAX: 3_000_000 });
});

describe('the limits of a run', () => {
  test('stop a single command that makes too many frames, and keep the run', async () => {
    const tab = profile().visit(Infinity);
    const { run } = await tab.ask({ type: 'importRun', text: busyRunFile([], true) });
    const failure = await tab.fail({ type: 'perform', command: LONG_WAIT, after: 0 });
    expect(failure.kind).toBe('limit');
    expect(failure.reason).toContain(`limit of ${FRAMES} frames. Advance the clock by less time`);
    expect((await tab.ask({ type: 'openRun', frame: null })).run).toEqual(run);
  });

  test('reject a file with endless background traffic, and name its command', async () => {
    const text = busyRunFile(Array.from({ length: 1_000 }, () => LONG_WAIT));
    const failure = await profile().visit(Infinity).fail({ type: 'importRun', text });
    expect(failure).toMatchObject({ kind: 'limit', field: 'commands[2]' });
    expect(failure.reason).toContain(`limit of ${WORK} messages and timers`);
  });

  test('let a larger stored run be listed, exported and opened, but not restored unasked', async () => {
    const { store, visit, contents } = profile();
    const { run } = await visit().ask({ type: 'importRun', text: busyRunFile([], true) });
    const { runId } = run;
    const [head] = await store.read([`run/${runId}`]);
    const commands: Command[] = [{ type: 'advanceClock', ms: 330_000 / SCALE }];
    const puts = enlarged(runId, head, { commands, frames: RUN_FRAMES_MAX + 1 });
    await store.write({ puts, deletes: [] });
    const stored = await contents();

    const tab = visit(Infinity);
    const notOpened = { kind: 'limit', unopenedRunId: runId };
    expect(await tab.fail({ type: 'openLast' })).toMatchObject(notOpened);
    expect(await tab.fail({ type: 'openRun', runId, frame: 0 })).toMatchObject(notOpened);
    expect(await contents()).toEqual(stored);
    const [listed] = (await tab.ask({ type: 'catalogue' })).catalogue.runs;
    expect(listed?.problem).toContain(`more than ${FRAMES} frames`);
    const { text } = await tab.ask({ type: 'exportRun', runId });
    expect(JSON.parse(text)).toMatchObject({ title: 'Busy', commands });

    const opened = await tab.ask({ type: 'openRun', runId, frame: null, ignoresSize: true });
    expect(opened.run.frames).toBeGreaterThan(RUN_FRAMES_MAX);
    expect(opened.run.storage).toEqual({ kind: 'indexeddb', trouble: null });
    const after = opened.run.frames - 1;
    expect((await tab.fail({ type: 'perform', command: PRODUCE, after })).kind).toBe('limit');
    expect(
      (await tab.ask({ type: 'perform', command: PRODUCE, after: 100 })).run.commandCount,
    ).toBe(2);
  });
});
