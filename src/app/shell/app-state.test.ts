import { expect, test, vi } from 'vitest';
import { waitUntil } from '#testing/wait-until';
import { breaking, lesson } from '#worker/testing/lesson';
import { realSimulator } from '../run/testing/real-simulator';
import { createAppState, type AppState } from './app-state';

async function appAt(hash: string): Promise<AppState> {
  const app = createAppState(realSimulator().simulator, () => true);
  await app.router.start(hash);
  return app;
}

test.each(['9999', 'no-step'])('a scenario without the place %s opens at its start', async (at) => {
  const hash = `#/minikafka/${breaking.id}/${at}`;
  const followed = await appAt('');
  await followed.router.follow(hash);
  for (const {
    run: { session },
  } of [await appAt(hash), followed]) {
    await expect.poll(() => session.failure?.sentence).toContain(at);
    expect(session.failure?.advice).toBe('The start of this scenario is open instead.');
    expect([session.run?.scenarioId, session.position]).toEqual([breaking.id, 0]);
  }
});

test.each([
  ['#/%zz', 'This link is not valid: “%zz” cannot be decoded.'],
  ['#/minikafka/nothing', 'There is no scenario “nothing” in this browser.'],
  [
    '#/run/nobody/3',
    'This URL works only in the browser that made the run, until the run is deleted.',
  ],
])('%s says what is wrong and what is open instead', async (hash, sentence) => {
  const { session } = (await appAt(hash)).run;
  await expect.poll(() => session.failure?.sentence).toBe(sentence);
  expect(session.failure?.advice).toContain(`“${lesson.title}” is open instead.`);
});

test('a link’s error does not follow to another page, or back to the run', async () => {
  const { router, run } = await appAt('#/minikafka/nothing');
  expect(run.session.failure).not.toBeNull();
  await router.follow('#/library');
  expect(run.session.failure).toBeNull();
  await router.follow('#/kips/lost-record/3x');
  expect(run.session.failure?.sentence).toContain('“3x”');
  await router.follow(router.runHash ?? '');
  expect(run.session.failure).toBeNull();
});

test('the address of a run from another browser says to ask for a shared link', async () => {
  const { session } = (await appAt('#/run/nobody/3')).run;
  await expect
    .poll(() => session.failure?.sentence)
    .toContain('only in the browser that made the run');
  expect(session.failure?.advice).toContain('link from the Share button');
});

test('a chosen scenario opens at its start, and a URL without a position at its opening step', async () => {
  const app = await appAt(`#/minikafka/${lesson.id}`);
  expect(app.run.narrative.reachedStep?.label).toBe(lesson.opensAt);
  app.run.runs.openScenario(lesson.id);
  await expect.poll(() => app.run.narrative.narration).toBe(lesson.start.text);
});

test.each([
  { from: 2, direction: 1, asks: true, to: 4 },
  { from: 5, direction: -1, asks: true, to: 4 },
  { from: 2, direction: 1, asks: false, to: 5 },
] as const)('going by steps stops at a question where it is asked: %o', async (given) => {
  const {
    run: { player, session },
    presentation,
  } = await appAt(`#/minikafka/${lesson.id}/${given.from}`);
  presentation.active = !given.asks;
  player.jump(given.direction);
  await expect.poll(() => session.index).toBe(given.to);
});

test('a message does not follow to another page', async () => {
  const app = await appAt('');
  app.run.notify('Copied.');
  await app.router.follow('#/kips');
  expect(app.ui.toast.text).toBeNull();
});

test('the stage and the caption follow a drag together', async () => {
  const app = await appAt(`#/minikafka/${lesson.id}/0`);
  const { player, session, narrative } = app.run;
  player.drag(true);
  for (const frame of [1, 2, 4, 3]) {
    player.seek(frame);
    await waitUntil(() => session.index === frame);
    expect(narrative.index).toBe(frame);
  }
  expect(player.dragging).toBe(true);
  player.drag(false);
  expect(player.dragging).toBe(false);
});

test.each(['', '#', '#/'])('the hash “%s” shows the home page and opens nothing', async (hash) => {
  const { router, run } = await appAt(hash);
  expect([router.content?.page, run.session.run, run.session.catalogue]).toEqual([
    'home',
    null,
    null,
  ]);
});

test('a window without a home page opens a run for an empty hash', async () => {
  const { router, run } = createAppState(realSimulator().simulator, () => true);
  await router.start('', { hasHome: false });
  expect([router.content, run.session.run?.scenarioId]).toEqual([null, lesson.id]);
});

test.each([
  ['#/library', undefined],
  ['#/transcript', lesson.id],
  ['#/%zz', lesson.id],
])('going from the home page to %s opens a run only if one is shown', async (hash, scenarioId) => {
  const { router, run } = await appAt('');
  await router.follow(hash);
  expect(run.session.run?.scenarioId).toBe(scenarioId);
  expect(run.session.catalogue).not.toBeNull();
});

test('a partition that the user opens while a link is still loading stays open', async () => {
  const { router, run } = createAppState(realSimulator().simulator, () => true);
  const { session, commands, runs } = run;
  commands.staysPaused = true;
  const startLive = runs.startLive.bind(runs);
  vi.spyOn(runs, 'startLive').mockImplementation(async (...options) => {
    const hasStarted = await startLive(...options);
    await session.openPartition('orders-2');
    return hasStarted;
  });
  await router.start('#/sandbox/cluster');
  expect(session.partition).toBe('orders-2');

  await router.follow('#/sandbox/cluster');
  run.player.stop();
  expect(session.partition).toBeNull();
});

test.each(['#/library', `#/minikafka/${breaking.id}/0`])(
  'a sandbox that is still loading does not open after the user has gone to %s',
  async (hash) => {
    const { router, run } = await appAt(`#/minikafka/${lesson.id}/0`);
    await Promise.all([router.follow('#/sandbox'), router.follow(hash)]);
    expect(run.session.run?.scenarioId).toBe(hash === '#/library' ? lesson.id : breaking.id);
    expect(run.player.isLive).toBe(false);
  },
);
