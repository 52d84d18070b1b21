import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Command } from '#sim/core/command';
import { kafka } from '#sim/models/kafka/model';
import { anyWalk, walk } from '#sim/models/kafka/testing/walk';
import { forkAt } from '#sim/engine/fork';
import { rowsUpTo } from '#sim/engine/rows';
import { runsClock } from '#sim/engine/runs-clock';
import { openTrackOf } from '#sim/engine/track-handle';
import { caseCount } from '#testing/random-cases';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { openScenario } from '../testing/opened';
import { produce } from '../testing/stored';
import { allFrames, openTab } from '../testing/worlds';

const CRASH: Command = { type: 'crash', node: 1 };
const SETTLE: Command = { type: 'runUntil', until: { kind: 'settled' }, limitMs: 5_000 };
/** In `frozen-leader`: only the leader has “a”, and its first reply is on its way. */
const SHOWN = 4;

test('a fork has the frames of its run up to the one shown, and left alone the same future', async () => {
  const property = fc.property(anyWalk(6), fc.nat(), ({ config, wishes }, pick) => {
    const run = openTrackOf(kafka, config);
    for (const command of [...walk(config, wishes).commands, produce('z'), SETTLE])
      run.perform(command);
    const shown = pick % run.frameCount;
    const { track, commandNumber, frame } = forkAt(run, shown);
    // A walk may have thousands of frames: the numbers of all are compared, and the newest whole, with their history.
    expect(JSON.stringify(rowsUpTo(track.rows, frame + 1))).toBe(
      JSON.stringify(rowsUpTo(run.rows, frame + 1)),
    );
    const common = { from: frame - 10, to: frame + 1 };
    expect(frame).toBeGreaterThanOrEqual(shown);
    expect(track.frames(common)).toEqual(run.frames(common));
    const last = run.lastFrameOf(commandNumber);
    if (!runsClock(run, commandNumber) || shown === last) return;
    const { nowMs } = track.end.view;
    expect(nowMs).toBe(run.rows.nowMs[shown]);
    const ms = run.frame(last).after.view.nowMs - nowMs;
    const future = run.frames({ from: frame + 1, to: last }).map(({ event }) => event);
    const rest = track
      .preview(commandNumber, { type: 'advanceClock', ms })
      .map(({ event }) => event);
    expect(rest.slice(0, future.length)).toEqual(future);
  });
  // A fixed seed: a rare walk piles up thousands of messages on a held link, and settling it takes very long.
  await fc.assert(property, { numRuns: caseCount(20), endOnFailure: true });
});

test('preview and next event start from the frame shown', async () => {
  const { tab } = await openScenario('frozen-leader');
  const { frames } = await tab.ask({ type: 'frames', from: SHOWN, to: SHOWN + 1, columns: 8 });
  const message = frames[0]?.view.messages.find(({ kind }) => kind === 'FetchReply')?.id ?? -1;
  const preview = (command: Command) => tab.ask({ type: 'preview', command, after: SHOWN });
  const drop = await preview({ type: 'dropMessage', message });
  expect(drop.sentences[0]).toMatch(/lost|dropped/);
  // The leader answers both followers at once.
  expect(drop.notBefore).toBe(5);
  expect((await tab.ask({ type: 'nextEvent', after: SHOWN })).ms).toBe(2);
  const until = { kind: 'time', atMs: 100_004 } as const;
  expect((await preview({ type: 'runUntil', until, limitMs: 9 })).sentences.at(-1)).toContain(
    'reached the chosen time',
  );
});

test('of two replies that are due in one ms, the second stays on its way', async () => {
  const { tab } = await openScenario('frozen-leader');
  const { run, frame } = await tab.ask({ type: 'branch', after: 6 });
  expect(run.forkedFrom?.frame).toBe(6);
  expect(run.undo).toBeNull();
  expect((await tab.ask({ type: 'nextEvent', after: frame })).ms).toBe(0);
  const { frames } = await tab.ask({ type: 'frames', from: frame, to: frame + 1, columns: 8 });
  expect(frames[0]?.view.brokers.map(({ log }) => log.endOffset)).toEqual([1, 1, 0]);
});

test('a branch inside the clock is stored, exported and taken back like any other', async () => {
  const store = new MemoryKeyValue();
  const world = { scenarios, openStore: () => Promise.resolve(store) };
  const tab = openTab(world);
  await tab.ask({ type: 'openScenario', scenarioId: 'frozen-leader', at: SHOWN });
  const { run } = await tab.ask({ type: 'perform', command: CRASH, after: 6 });
  expect(run.commands.at(-1)?.nowMs).toBe(100_004);
  const frames = await allFrames(tab, run.frames);
  const { text } = await tab.ask({ type: 'exportRun' });
  const reloaded = openTab(world);
  expect((await reloaded.ask({ type: 'openLast' })).run.storage.trouble).toBeNull();
  expect(await allFrames(reloaded, run.frames)).toEqual(frames);
  expect((await reloaded.ask({ type: 'undo' })).run.commands.at(-1)?.nowMs).toBe(100_004);
  await reloaded.ask({ type: 'importRun', text });
  expect(await allFrames(reloaded, run.frames)).toEqual(frames);
});

test('inside the last command of one’s own run, only the clock makes a command branch', async () => {
  const { tab } = await openScenario('frozen-leader');
  const own = (await tab.ask({ type: 'branch', after: 14 })).run;
  expect(own.endsFrom).toBe(14);
  const { run } = await tab.ask({ type: 'perform', command: CRASH, after: 2 });
  expect(run.forkedFrom).toMatchObject({ runId: own.runId, frame: 5 });
  const more = await tab.ask({ type: 'perform', command: SETTLE, after: run.endsFrom });
  expect(more.run.runId).toBe(run.runId);
});

test('one frame before the end of one’s own clock, a command branches only if time remains', async () => {
  const { tab } = await openScenario('frozen-leader');
  const timed = await tab.ask({ type: 'branch', after: 14 });
  const branch = await tab.ask({ type: 'branch', after: timed.frame - 1 });
  expect(timed.run.endsFrom).toBe(timed.frame);
  const given = { command: CRASH, after: branch.frame - 1 };
  expect((await tab.ask({ type: 'preview', ...given })).notBefore).toBe(branch.frame);
  expect((await tab.ask({ type: 'perform', ...given })).run.runId).toBe(branch.run.runId);
});

test('a file in which MiniKafka’s clock is cut short is refused', async () => {
  const tab = openTab();
  await tab.ask({ type: 'openLast' });
  const file = await tab.ask({ type: 'exportRun' });
  const text = file.text.replace(
    '"commands": [',
    '$&{"type":"advanceClock","ms":1,"stopAfter":1},',
  );
  expect(await tab.fail({ type: 'importRun', text })).toMatchObject({
    field: 'commands[0].stopAfter',
    reason: 'this model has no messages or timers to stop after',
  });
});

test('a message that routine takes in the last ms of a run can be dropped at the frame before', async () => {
  const { tab } = await openScenario('stale-fetch-response');
  await tab.ask({ type: 'perform', command: { type: 'advanceClock', ms: 506 }, after: 8 });
  const { frames } = await tab.ask({ type: 'frames', from: 12, to: 99, columns: 8 });
  const [before = [], last = []] = frames.map(({ view }) => view.messages.map(({ id }) => id));
  const message = before.find((id) => !last.includes(id)) ?? -1;
  const command: Command = { type: 'dropMessage', message };
  const drop = await tab.ask({ type: 'preview', command, after: 12 });
  expect(frames).toHaveLength(2);
  expect(drop.sentences[0]).toMatch(/lost|dropped/);
});

test('a branch of a branch leads back to the lesson, at the last frame that they share', async () => {
  const { tab } = await openScenario('frozen-leader');
  const first = await tab.ask({ type: 'perform', command: CRASH, after: SHOWN });
  // The next frame belongs to the same message, so the command comes after it.
  expect(first.run.origin).toMatchObject({ frame: SHOWN + 1, isLesson: true });
  const second = await tab.ask({ type: 'perform', command: CRASH, after: 0 });
  expect(second.run.forkedFrom?.runId).toBe(first.run.runId);
  expect(second.run.origin).toEqual({ ...first.run.origin, frame: 0 });
  const lesson = await tab.ask({ type: 'openRun', runId: first.run.origin?.runId ?? '', frame: 0 });
  expect(lesson.run).toMatchObject({ kind: 'scenario', origin: null });
});
