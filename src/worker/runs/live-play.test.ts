import { expect, onTestFinished, test, vi } from 'vitest';
import type { ClusterConfig } from '#sim/core/model';
import * as limits from '#base/limits';
import { modelOf } from '#sim/models/index';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import type { RunInfo } from '../protocol';
import type { KeyValue } from '../storage/key-value';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { FakeBrowser, openTab, type Tab } from '../testing/worlds';
import type { Command } from '#sim/core/command';
import type { TrackHandle } from '#sim/engine/track-handle';
import { replay } from './replay';
import { scheduleOf } from '#analysis/vary/schedule';

const CRASH = { type: 'crash', node: 1 } as const;

async function sandbox(
  options: { config?: ClusterConfig; ephemeral?: boolean; browser?: FakeBrowser } = {},
) {
  const { config = busyKafka(500), ephemeral = false, browser } = options;
  const store: KeyValue = new MemoryKeyValue();
  const newTab = () =>
    openTab({ openStore: () => Promise.resolve(store), ...(browser && { tabs: browser.tab() }) });
  const tab = newTab();
  const { run } = await tab.ask({
    type: 'createRun',
    title: 'Live',
    modelId: 'kafka',
    scenarioId: null,
    config,
    ephemeral,
  });
  return { tab, store, newTab, run, startMs: run.live.endMs };
}

async function playTo(tab: Tab, untilMs: number, tickMs = Infinity): Promise<RunInfo> {
  let { run } = await tab.ask({ type: 'advanceLive', untilMs: 0 });
  while (run.live.endMs < untilMs) {
    ({ run } = await tab.ask({
      type: 'advanceLive',
      untilMs: Math.min(untilMs, run.live.endMs + tickMs),
    }));
  }
  return run;
}

const act = async (
  tab: Tab,
  { frames }: RunInfo,
  command: typeof CRASH | { type: 'start'; node: 1 } = CRASH,
) => (await tab.ask({ type: 'perform', command, after: frames - 1 })).run;

/** A stored run has the time of its saving, so two runs are equal only if they are saved at the same time. */
function freezeDate(): void {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
}

async function contentsOf(store: KeyValue, runId: string) {
  const keys = (await store.keys()).filter((key) => key.includes(runId)).toSorted();
  return JSON.stringify([keys, await store.read(keys)]).replaceAll(runId, 'ID');
}

test('the stored form does not depend on ticks or on what was trimmed, and reopens without a difference', async () => {
  freezeDate();
  const stored = [];
  for (const [tickMs, aheadMs] of [
    [Infinity, 0],
    [1_333, 9_000],
    [4_100, 1],
  ] as const) {
    const { tab, store, newTab, run, startMs } = await sandbox({
      config: busyKafka(100),
    });
    const pauseAt = async (ms: number) => {
      await playTo(tab, startMs + ms + aheadMs, tickMs);
      return (await tab.ask({ type: 'trimLive', at: { nowMs: startMs + ms } })).run;
    };
    await act(tab, await pauseAt(22_000));
    const last = await pauseAt(36_000);
    expect(last).toMatchObject({ runId: run.runId, commandCount: 3 });
    stored.push(await contentsOf(store, run.runId));
    // The stored forms are equal, so one of them is reopened.
    if (stored.length > 1) continue;
    const reopened = await newTab().ask({ type: 'openRun', runId: run.runId, frame: null });
    expect(reopened.run).toMatchObject({
      frames: last.frames,
      storage: { kind: 'indexeddb', trouble: null },
    });
    expect(reopened.frame).toBe(last.frames - 1);
  }
  expect(new Set(stored).size).toBe(1);
});

// The deposed leader truncates its log soon after the repair, which some of the trimmed futures include.
test.each([0, 1, 40, 700, 2_300, 9_000])(
  'a command that trims the run itself stores what a trim and then the command would, %i ms after a repair',
  async (afterMs) => {
    freezeDate();
    const stored = [];
    for (const isAtOnce of [false, true]) {
      const { tab, store, run, startMs } = await sandbox();
      for (const [atMs, command] of [
        [1_000, { type: 'configureProducer', client: 'producer', config: { acks: '1' } }],
        [2_000, { type: 'disconnect', node: 1 }],
        [16_000, { type: 'reconnect', node: 1 }],
        [16_000 + afterMs, CRASH],
      ] as const) {
        const { frames } = await playTo(tab, startMs + atMs + 5_000);
        const at = { nowMs: startMs + atMs };
        const end = isAtOnce ? frames : (await tab.ask({ type: 'trimLive', at })).run.frames;
        await tab.ask({
          type: 'perform',
          command,
          after: end - 1,
          ...(isAtOnce && { trimAt: at }),
        });
      }
      stored.push(await contentsOf(store, run.runId));
    }
    expect(stored[1]).toBe(stored[0]);
  },
);

test('an action in the past starts a branch, and the live run keeps its future', async () => {
  const { tab, run, startMs } = await sandbox();
  const { frames } = await playTo(tab, startMs + 10_000);
  const { run: branch } = await tab.ask({ type: 'perform', command: CRASH, after: frames - 50 });
  expect(branch.forkedFrom?.runId).toBe(run.runId);
  expect(branch.family.find(({ runId }) => runId === run.runId)?.frames).toBe(frames);
  expect((await playTo(tab, startMs + 11_000)).commandCount).toBe(3);
});

test('an ephemeral run is stored from the first action on', async () => {
  const { tab, store, newTab, run, startMs } = await sandbox({ ephemeral: true });
  const watched = await playTo(tab, startMs + 5_000);
  await tab.ask({ type: 'savePlayhead', frame: 3 });
  expect(await store.keys()).toEqual([]);
  expect((await tab.ask({ type: 'catalogue' })).catalogue.runs).toEqual([]);
  const acted = await act(tab, watched);
  expect([watched.isEphemeral, acted.isEphemeral]).toEqual([true, false]);
  expect((await newTab().ask({ type: 'openLast' })).run).toMatchObject({
    runId: run.runId,
    frames: acted.frames,
    storage: { trouble: null },
  });
});

test('undo takes back the last action together with the live play after it', async () => {
  const { tab, startMs } = await sandbox();
  const before = await playTo(tab, startMs + 2_000);
  expect(before.undo).toBeNull();
  await act(tab, before);
  const after = await playTo(tab, startMs + 4_000);
  expect(after.commands.map(({ label }) => label)).toEqual(['crash']);
  expect((await tab.ask({ type: 'undo' })).run).toMatchObject({
    frames: before.frames,
    redo: 'crash',
  });
  expect((await tab.fail({ type: 'advanceLive', untilMs: startMs + 9_000 })).kind).toBe(
    'not-found',
  );
  expect((await tab.ask({ type: 'redo' })).run.frames).toBe(after.frames);
});

test('another tab follows a live command as it grows and shrinks', async () => {
  const { tab, newTab, run, startMs } = await sandbox({ browser: new FakeBrowser() });
  await playTo(tab, startMs + 1_000);
  const reader = newTab();
  await reader.ask({ type: 'openRun', runId: run.runId, frame: null });
  const grown = await playTo(tab, startMs + 6_000);
  await reader.settled();
  expect(reader.notices.at(-1)).toMatchObject({ run: { frames: grown.frames } });
  const trimmed = await tab.ask({ type: 'trimLive', at: { frame: grown.frames - 30 } });
  await reader.settled();
  expect(reader.notices.at(-1)).toMatchObject({ run: { frames: trimmed.run.frames } });
  expect((await reader.fail({ type: 'advanceLive', untilMs: startMs + 9_000 })).kind).toBe(
    'reader',
  );
});

test('a replay under another configuration has its actions at the same cluster times', async () => {
  const { tab, startMs } = await sandbox();
  const crashed = await act(tab, await playTo(tab, startMs + 3_210));
  const until = { type: 'runUntil', until: { kind: 'leaderChange' }, limitMs: 60_000 } as const;
  const waited = await tab.ask({ type: 'perform', command: until, after: crashed.frames - 1 });
  const original = await act(tab, waited.run, { type: 'start', node: 1 });
  const { text } = await tab.ask({ type: 'exportRun' });
  const { commands } = JSON.parse(text) as { commands: Command[] };
  const track = await replay({ run: { ...original, kind: 'own', createdSeq: 0 }, commands });
  const replayed = await replay({
    run: { ...original, kind: 'own', createdSeq: 0, config: busyKafka(200, '1') },
    commands: scheduleOf(track).map(({ command }) => command),
  });
  const endsOf = ({ rows, commandStarts }: TrackHandle) =>
    [...commandStarts.slice(1), rows.nowMs.length].map((start) => rows.nowMs[start - 1]);
  expect(replayed.config).not.toEqual(track.config);
  expect(replayed.frameCount).not.toBe(original.frames);
  expect(endsOf(replayed)).toEqual(endsOf(track));
});

test('live play stops at its limit, and a file that goes beyond it is rejected', async () => {
  const limitMs = 60_000;
  const limit = vi.spyOn(limits, 'LIVE_MS_MAX', 'get').mockReturnValue(limitMs as never);
  onTestFinished(() => {
    limit.mockRestore();
  });
  const config = { ...modelOf('minikafka').defaultConfig };
  const file = (ms: number) =>
    JSON.stringify({
      format: 'isrscope-run/1',
      title: 'Long',
      modelId: 'minikafka',
      scenarioId: null,
      config,
      commands: [{ type: 'advanceClock', ms, live: true }],
    });
  const tab = openTab();
  expect((await tab.fail({ type: 'importRun', text: file(limitMs + 1) })).field).toBe(
    'commands[0].ms',
  );
  const { run } = await tab.ask({ type: 'importRun', text: file(limitMs - 1_000) });
  expect(run.live.isFull).toBe(false);
  const full = await tab.ask({ type: 'advanceLive', untilMs: run.live.endMs + 60_000 });
  expect(full.run.live).toMatchObject({ isFull: true, endMs: run.live.endMs + 1_000 });
});

test('after a crash of the browser, a live run reopens at the frame that was shown', async () => {
  const { tab, newTab, run, startMs } = await sandbox();
  await playTo(tab, startMs + 1_000);
  await tab.ask({ type: 'savePlayhead', frame: 5 });
  await playTo(tab, startMs + 5_000);
  expect((await newTab().ask({ type: 'openRun', runId: run.runId, frame: null })).frame).toBe(5);
});
