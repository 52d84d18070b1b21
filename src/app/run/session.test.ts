import { expect, test } from 'vitest';
import type { OpeningRequest, Request } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { lesson } from '#worker/testing/lesson';
import { RunPlayer } from './run-player.svelte';
import { deleteRun } from './run-files';
import { Session } from './session.svelte';
import { realSimulator } from './testing/real-simulator';
import { MemoryKeyValue } from '#worker/storage/memory-key-value';
import { busyRunFile } from '#worker/testing/long-runs';
import { openTab } from '#worker/testing/worlds';

/** A session on a real simulation whose replies of some type can be held back. */
function world() {
  const held: (() => void)[] = [];
  const holding = new Set<Request['type']>();
  const { simulator, notify: tell } = realSimulator(({ type }) =>
    holding.has(type) ? new Promise((done) => held.push(done)) : undefined,
  );
  const release = (): void => {
    for (const done of held.splice(0)) done();
  };
  return { session: new Session(simulator), holding, release, tell };
}

const START: OpeningRequest = { type: 'openScenario', scenarioId: lesson.id, at: 0 };

test('two commands in quick succession continue one run', async () => {
  const { session } = world();
  await session.start(START);
  const both = [session.perform({ type: 'refreshIsr' }), session.perform({ type: 'refreshIsr' })];
  expect(await Promise.all(both)).toEqual([true, true]);
  expect(session.catalogue?.runs).toHaveLength(1);
  expect(session.run?.commandCount).toBe(2);
});

test('the last of two openings is shown, whole', async () => {
  const { session, holding, release } = world();
  await session.start(START);
  await session.perform({ type: 'refreshIsr' });
  const own = session.run?.runId ?? '';
  holding.add('overview');
  const openings = [
    session.open(START),
    session.open({ type: 'openRun', runId: own, frame: null }),
  ];
  const releasing = setInterval(release, 1);
  await Promise.all(openings);
  clearInterval(releasing);
  expect(session.run?.runId).toBe(own);
  expect(session.moment?.frame.index).toBe(session.index);
});

test('the later of two seeks wins, whatever comes back first', async () => {
  const { session, holding, release } = world();
  await session.start(START);
  for (let i = 0; i < 20; i += 1) await session.perform({ type: 'refreshIsr' });
  await session.seek(0);
  holding.add('frames');
  const seeks = [session.seek(session.lastFrame), session.seek(1)];
  await new Promise((done) => setTimeout(done, 5));
  release();
  await Promise.all(seeks);
  expect(session.index).toBe(1);
  expect(session.moment?.frame.index).toBe(1);
});

test('a log that is scrolled during a seek leaves a picture', async () => {
  const { session, holding, release } = world();
  await session.start(START);
  for (let i = 0; i < 40; i += 1) await session.perform({ type: 'refreshIsr' });
  await session.seek(10);
  holding.add('frames');
  session.holdWindow(1);
  await new Promise((done) => setTimeout(done, 5));
  holding.clear();
  await session.seek(session.lastFrame);
  release();
  await new Promise((done) => setTimeout(done, 5));
  expect(session.moment?.frame.index).toBe(session.index);
});

test('a frame that playback waits for arrives although the logs are scrolled', async () => {
  const { session } = world();
  await session.start(START);
  for (let i = 0; i < 40; i += 1) await session.perform({ type: 'refreshIsr' });
  await session.seek(0);
  // This drops the frames that were loaded ahead.
  session.holdWindow(2);
  await expect.poll(() => session.moment?.frame.held).not.toBeNull();
  const frame = session.frameAt(session.lastFrame);
  session.holdWindow(1);
  expect((await frame)?.index).toBe(session.lastFrame);
});

test('a wrong address keeps its explanation and opens the start', async () => {
  const { session } = world();
  await session.start({ type: 'openScenario', scenarioId: 'nothing', at: null });
  expect(session.failure?.reason).toContain('nothing');
  expect(session.run?.scenarioId).toBe(lesson.id);
});

test('an explanation stays while the fallback opens, and does not return once it is closed', async () => {
  const { session, holding, release } = world();
  holding.add('catalogue');
  const started = session.start({ type: 'openScenario', scenarioId: 'nothing', at: null });
  await expect.poll(() => session.run?.scenarioId).toBe(lesson.id);
  expect(session.failure?.reason).toContain('nothing');
  session.failure = null;
  holding.clear();
  release();
  await started;
  expect(session.failure).toBeNull();
});

test('a move ends when another run comes on the page', async () => {
  const { session, tell } = world();
  await session.start(START);
  const player = new RunPlayer(session, { reducedMotion: () => true, asks: () => true });
  player.toggle();
  await new Promise((done) => setTimeout(done, 20));
  const { run } = session;
  if (run === null) throw new Error('no run');
  tell({ type: 'runChanged', run, frame: 0 });
  await expect.poll(() => session.index).toBe(0);
  await expect.poll(() => player.playing).toBe(false);
  expect(session.moment?.frame.index).toBe(0);
});

test('a run that is shown anew keeps the move that is under way', async () => {
  const { session, tell, holding, release } = world();
  await session.start(START);
  for (let i = 0; i < 40; i += 1) await session.perform({ type: 'refreshIsr' });
  await session.seek(0);
  const { run, lastFrame } = session;
  if (run === null) throw new Error('no run');
  holding.add('overview');
  tell({ type: 'runChanged', run, frame: null });
  await new Promise((done) => setTimeout(done, 5));
  const moved = session.seek(lastFrame);
  holding.clear();
  release();
  await moved;
  await expect.poll(() => session.index).toBe(lastFrame);
  await new Promise((done) => setTimeout(done, 20));
  expect(session.index).toBe(lastFrame);
});

test('the list of runs says when each was saved and what happened in it', async () => {
  const { session } = world();
  await session.start(START);
  await session.create(lesson.modelId, lesson.config, { scenarioId: null, title: 'Mine' });
  await session.perform({ type: 'promote', broker: 2 });
  await session.refreshCatalogue();
  expect(session.catalogue?.runs).toMatchObject([
    { title: 'Mine', digest: { savedMs: expect.any(Number) as number, elections: 1, lost: 0 } },
  ]);
});

test('the open run can be deleted: what it came from is opened first', async () => {
  const { session } = world();
  await session.start(START);
  await session.seek(3);
  await session.perform({ type: 'refreshIsr' });
  const branch = session.run?.runId ?? '';
  await session.seek(0);
  await session.perform({ type: 'refreshIsr' });
  const twig = session.run?.runId ?? '';
  await deleteRun(session, twig);
  expect(session.run?.runId).toBe(branch);
  expect(session.index).toBe(0);
  await deleteRun(session, branch);
  expect(session.run?.scenarioId).toBe(lesson.id);
  expect(isOwn(session.run)).toBe(false);
  await session.create(lesson.modelId, lesson.config, { scenarioId: null, title: 'Empty' });
  await deleteRun(session, session.run?.runId ?? '');
  expect(session.run).toMatchObject({ scenarioId: null, isEphemeral: true, config: lesson.config });
  expect(session.catalogue?.runs).toEqual([]);
  expect(session.failure).toBeNull();
});

test('steps count though their frames are still on their way', async () => {
  const { session, holding, release } = world();
  await session.start(START);
  for (let i = 0; i < 20; i += 1) await session.perform({ type: 'refreshIsr' });
  await session.open({ type: 'openRun', runId: session.run?.runId ?? '', frame: 0 });
  const player = new RunPlayer(session, { reducedMotion: () => true, asks: () => false });
  holding.add('frames');
  for (let i = 0; i < 16; i += 1) player.step(1);
  player.step(-1);
  holding.clear();
  release();
  await expect.poll(() => session.index).toBe(15);
});

test('after a cancelled restore, the first scenario opens and the run is not tried again', async () => {
  const store = new MemoryKeyValue();
  const openStore = () => Promise.resolve(store);
  const text = busyRunFile([{ type: 'advanceClock', ms: 5_000 }]);
  const { runId } = (await openTab({ openStore }).ask({ type: 'importRun', text })).run;
  const cancelled = new Set<AbortController>();
  const { simulator } = realSimulator(undefined, { openStore, pauseEveryMs: 0 });
  simulator.onNotice((notice) => {
    if (notice.type !== 'progress' || notice.progress?.activity.includes('Busy') !== true) return;
    cancelled.add(notice.progress.controller);
    notice.progress.controller.abort();
  });
  const session = new Session(simulator);
  await session.start({ type: 'openRun', runId, frame: null });
  expect(cancelled.size).toBe(1);
  expect(session.run?.scenarioId).toBe(lesson.id);
  expect(session.failure).toMatchObject({ kind: 'cancelled', unopenedRunId: runId });
  await deleteRun(session, runId);
  expect(session.failure).toBeNull();
});
