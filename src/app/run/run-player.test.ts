import { expect, test, vi } from 'vitest';
import { scenarios } from '#content/catalogue';
import { reachedFrame } from '#drawing/motion';
import { RunPlayer } from './run-player.svelte';
import { Selector } from './selector.svelte';
import { Session } from './session.svelte';
import { fakeClock, PAINT_MS, pass, stubPaints } from './testing/paints';
import { realSimulator } from './testing/real-simulator';

stubPaints();

/** A scenario at its start, on a fake clock. */
async function open({ reducedMotion = false, asks = false } = {}) {
  const session = new Session(realSimulator(undefined, { scenarios }).simulator);
  await session.start({ type: 'openScenario', scenarioId: 'slow-follower', at: 0 });
  const { run } = session;
  if (run === null) throw new Error('the scenario did not open');
  const { durations } = await session.request({ type: 'durations', from: 0, to: run.frames });
  fakeClock();
  const player = new RunPlayer(session, { reducedMotion: () => reducedMotion, asks: () => asks });
  const step = run.steps.find(({ frame }) => frame > 0)?.frame ?? 0;
  const stepMs = durations.slice(0, step + 1).reduce((sum, ms) => sum + ms, 0);
  return { session, player, run, durations, step, stepMs };
}

test.each([
  { speed: 1, rate: 0.5 },
  { speed: 2, rate: 1 },
  { speed: 5, rate: 8 },
] as const)('Next plays to the next step without a pause, at $rate x', async ({ speed, rate }) => {
  const { session, player, step, stepMs } = await open();
  player.setSpeed(speed);
  player.playToNextStop();
  await pass(stepMs / rate - 2 * PAINT_MS);
  expect(session.position).toBeLessThan(step);
  await pass(3 * PAINT_MS);
  expect([session.position, player.playing, player.moving]).toEqual([step, false, false]);
});

test('Next on the way to a step jumps there', async () => {
  const { session, player, step } = await open();
  player.playToNextStop();
  await pass(300);
  player.playToNextStop();
  await pass(1_000);
  expect([session.position, player.playing]).toEqual([step, false]);
});

test('playing stays at a step for its narration, and then goes on to the end', async () => {
  const { session, player, step, stepMs } = await open();
  player.toggle();
  await pass(stepMs + 500);
  expect([session.position, player.playing, player.moving]).toEqual([step, true, false]);
  await vi.runAllTimersAsync();
  expect([session.position, player.playing]).toEqual([session.lastFrame, false]);
});

test('a higher speed shortens the stay at a step too', async () => {
  const stays: number[] = [];
  for (const speed of [1, 2, 3] as const) {
    const { session, player, step } = await open();
    player.setSpeed(speed);
    player.toggle();
    let paints = 0;
    while (session.position <= step) {
      if (session.position === step) paints += 1;
      await pass(PAINT_MS);
    }
    player.stop();
    vi.useRealTimers();
    stays.push(paints);
  }
  const [slow = 0, usual = 0, fast = 0] = stays;
  expect(slow / usual).toBeCloseTo(2, 0);
  expect(usual / fast).toBeCloseTo(2, 0);
});

test('playing stops at a question', async () => {
  const { session, player, run } = await open({ asks: true });
  player.toggle();
  await vi.runAllTimersAsync();
  expect(session.position).toBe(run.questions.find(({ askedAt }) => askedAt > 0)?.askedAt);
});

test('a pause leaves a message in flight, and schedules no more work', async () => {
  const { session, player } = await open();
  player.toggle();
  await pass(400);
  player.toggle();
  const { position } = session;
  expect(Number.isInteger(position)).toBe(false);
  await pass(2_000);
  expect([session.position, vi.getTimerCount()]).toEqual([position, 0]);
  player.toggle();
  await pass(2 * PAINT_MS);
  expect(session.position - position).toBeCloseTo(0.04, 1);
});

test('a click on a message between two frames keeps the state that is drawn', async () => {
  const { session, player } = await open();
  const frames = await Promise.all(
    Array.from({ length: 10 }, (_, index) => session.frameAt(index)),
  );
  const arrival = frames.find((frame) => frame?.event.type === 'FollowerFetched');
  // The response to the other follower is in flight in both frames.
  const message = arrival?.view.messages.find(({ kind }) => kind === 'FetchReply');
  if (!arrival || !message) throw new Error('no fetch response is in flight');
  player.seek(arrival.index - 0.8);
  const sandbox = { commands: { isInChallenge: false }, controls: { toggleFor: () => false } };
  new Selector(session, player, sandbox).activate(
    { kind: 'message', message: message.id },
    { x: 0, y: 0 },
  );
  await pass(PAINT_MS);
  expect(session.position).toBe(arrival.index - 1);
});

test('from a paused transition, the arrow keys go to the frame on either side', async () => {
  const { session, player } = await open();
  player.seek(1.5);
  player.step(1);
  await vi.runAllTimersAsync();
  expect(session.position).toBe(2);
  player.seek(1.5);
  player.step(-1);
  expect(session.position).toBe(1);
});

test('each press of an arrow key counts, also during an animation', async () => {
  const { session, player } = await open();
  for (let press = 0; press < 5; press += 1) player.step(1);
  await vi.runAllTimersAsync();
  expect(session.position).toBe(5);
});

test('with reduced motion, playing shows every frame and nothing between them', async () => {
  const { session, player, step } = await open({ reducedMotion: true });
  const seek = vi.spyOn(session, 'seek');
  player.playToNextStop();
  await vi.runAllTimersAsync();
  expect(seek.mock.calls.flat()).toEqual(Array.from({ length: step }, (_, index) => index + 1));
});

test("a command's replay starts where its first frame's change is plain to see", async () => {
  const { session, player } = await open();
  await session.perform({ type: 'crash', node: 3 }, () => {
    player.replay();
  });
  expect(session.position).toBeLessThan(1);
  expect(session.moment && reachedFrame(session.moment).index).toBe(1);
  await vi.runAllTimersAsync();
  expect([session.position, player.replaying]).toEqual([session.lastFrame, false]);
});

test('at the end of a lesson, Play starts over', async () => {
  const { session, player, step } = await open();
  player.end('end');
  await pass(0);
  player.toggle();
  await pass(2 * PAINT_MS);
  expect(session.position).toBeLessThan(step);
  expect(player.playing).toBe(true);
});
