import { expect, test, vi } from 'vitest';
import { breaking, lesson } from '../../worker/testing/lesson';
import { realSimulator } from '../run/testing/real-simulator';
import { createAppState, type AppState } from './app-state';

async function appAt(hash: string): Promise<AppState> {
  const app = createAppState(realSimulator().simulator, () => true);
  await app.router.start(hash);
  return app;
}

test.each(['9999', 'no-beat'])('a scenario without the place %s opens at its start', async (at) => {
  const hash = `#/minikafka/${breaking.id}/${at}`;
  const followed = await appAt('');
  await followed.router.follow(hash);
  for (const {
    run: { session },
  } of [await appAt(hash), followed]) {
    await expect.poll(() => session.failure?.field).toBe('address, frame');
    expect(session.failure?.reason).toContain(at);
    expect(session.failure?.advice).toBe('The start of this scenario is open instead.');
    expect([session.run?.scenarioId, session.position]).toEqual([breaking.id, 0]);
  }
});

test.each([
  ['#/%zz', 'address'],
  ['#/minikafka/nothing', 'address, scenario'],
  ['#/run/nobody/3', 'address, run'],
])('%s names its wrong part and what is open instead', async (hash, field) => {
  const { session } = (await appAt(hash)).run;
  await expect.poll(() => session.failure?.field).toBe(field);
  expect(session.failure?.advice).toContain(`“${lesson.title}” is open instead.`);
});

test('a scenario that is chosen opens at its start, the first visit further on', async () => {
  const app = await appAt('');
  expect(app.run.narrative.reachedStep?.label).toBe(lesson.opensAt);
  app.run.runs.openScenario(lesson.id);
  await expect.poll(() => app.run.narrative.narration).toBe(lesson.start.text);
});

test.each([
  { from: 2, direction: 1, asks: true, to: 4 },
  { from: 5, direction: -1, asks: true, to: 4 },
  { from: 2, direction: 1, asks: false, to: 5 },
] as const)('going by beats stops at a question where it is asked: %o', async (given) => {
  const {
    run: { player, session },
    presentation,
  } = await appAt(`#/minikafka/${lesson.id}/${given.from}`);
  presentation.active = !given.asks;
  player.lessonStep(given.direction);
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
    await vi.waitUntil(() => session.index === frame);
    expect(narrative.index).toBe(frame);
  }
  expect(player.dragging).toBe(true);
  player.drag(false);
  expect(player.dragging).toBe(false);
});
