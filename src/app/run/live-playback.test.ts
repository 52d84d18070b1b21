import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ClusterConfig } from '#sim/core/model';
import { modelOf } from '#sim/models/index';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import { createAppState } from '../shell/app-state';
import { motionOf, reachedFrame } from '#drawing/motion';
import { realSimulator } from './testing/real-simulator';

const PAINT_MS = 40;
let isHidden = false;

beforeEach(() => {
  isHidden = false;
  vi.stubGlobal('requestAnimationFrame', function request(paint: (now: number) => void) {
    setTimeout(() => {
      if (isHidden) request(paint);
      else paint(performance.now());
    }, PAINT_MS);
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A sandbox that has just started to play, on a fake clock. */
async function playing(
  config: ClusterConfig,
  { modelId = 'kafka', reducedMotion = false, stops = false } = {},
) {
  const requests: string[] = [];
  const { simulator } = realSimulator(({ type }) => void requests.push(type));
  const { run } = createAppState(simulator, () => reducedMotion);
  const { session, player } = run;
  run.story.stopsAtDiscoveries = stops;
  await session.create(modelId, config, { scenarioId: null, title: 'Live' });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  player.goLive();
  const shownMs = () => (session.moment === null ? 0 : motionOf(session.moment).elapsedMs);
  return { ...run, requests, shownMs };
}

/** The worker loads some of its modules on demand, which takes real time. */
async function pass(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 500) {
    await vi.advanceTimersByTimeAsync(Math.min(left, 500));
    await vi.dynamicImportSettled();
  }
}

test.each([
  ['an idle cluster', modelOf('kafka').defaultConfig, 'kafka'],
  ['one record a second', busyKafka(1_000), 'kafka'],
  ['fifty records a second', busyKafka(20), 'kafka'],
  ['MiniKafka', modelOf('minikafka').defaultConfig, 'minikafka'],
])('the clock of %s keeps running, never goes back, and keeps up', async (_, config, modelId) => {
  const { session, player, shownMs } = await playing(config, { modelId });
  const times = [];
  for (let paint = 0; paint < 600; paint += 1) {
    await pass(PAINT_MS);
    times.push(shownMs());
  }
  expect(times).toEqual(times.toSorted((one, other) => one - other));
  expect(shownMs()).toBeGreaterThan(5_000);
  expect([player.isLive, session.run?.commandCount, session.failure]).toEqual([true, 1, null]);
});

test.each([false, true])(
  'an action applies at the moment shown, and play goes on (reduced motion: %s)',
  async (reducedMotion) => {
    const { session, player, commands, selector, shownMs } = await playing(busyKafka(1_000), {
      reducedMotion,
    });
    const runId = session.run?.runId;
    await pass(5_000);
    selector.activate({ kind: 'broker', broker: 1 }, { x: 0, y: 0 });
    await pass(1_300);
    expect([player.isLive, commands.continues]).toEqual([true, true]);
    const atMs = Math.floor(shownMs());
    commands.perform({ type: 'crash', node: 1 });
    await pass(40_000);
    const crash = session.run?.commands.at(-1);
    expect((crash?.nowMs ?? 0) - (session.overview?.startMs ?? 0)).toBe(atMs);
    expect(session.run).toMatchObject({ runId, commandCount: 3 });
    expect(session.moment?.frame.view.partition.leader).toBe(2);
    expect([player.isLive, session.failure]).toEqual([true, null]);
  },
);

test('a command in live play takes one change of the run, and the first picture shows its effect', async () => {
  const { session, commands, requests } = await playing(busyKafka(1_000));
  await pass(3_000);
  requests.length = 0;
  commands.perform({ type: 'pause', node: 3 });
  while (commands.isPending) await pass(1);
  expect(session.moment && reachedFrame(session.moment).view.brokers[2]?.state).toBe('paused');
  expect(requests.filter((type) => ['trimLive', 'perform'].includes(type))).toEqual(['perform']);
});

test.each([0, 1, 2, 3, 5, 8, 13, 21])(
  'a command after a pause %i paints after another one continues the run',
  async (paints) => {
    const { session, player, commands } = await playing(busyKafka(1_000));
    const runId = session.run?.runId;
    await pass(3_000);
    commands.perform({ type: 'configureProducer', client: 'producer', config: { acks: '1' } });
    while (commands.isPending) await pass(1);
    await pass(paints * PAINT_MS);
    player.pause();
    await pass(500);
    commands.perform({ type: 'crash', node: 2 });
    await pass(500);
    expect([session.run?.runId, session.run?.undo]).toEqual([runId, 'crash']);
  },
);

test('a command that is refused in live play ends the run at the moment shown', async () => {
  const { session, player, commands, shownMs } = await playing(busyKafka(1_000));
  await pass(3_000);
  const atMs = Math.floor(shownMs());
  commands.perform({ type: 'fetchFollowers' });
  await pass(1_000);
  expect(session.failure).not.toBeNull();
  expect([player.playing, session.restsAt]).toEqual([false, session.lastFrame]);
  expect((session.run?.live.endMs ?? 0) - (session.overview?.startMs ?? 0)).toBe(atMs);
});

test('after an undo, a command continues in a copy, and Branch here starts a branch', async () => {
  const { session, commands } = await playing(busyKafka(1_000));
  const undoneRun = async () => {
    commands.perform({ type: 'crash', node: 2 });
    await pass(1_000);
    commands.undoOrRedo('undo');
    await pass(500);
    return session.run?.runId;
  };
  const first = await undoneRun();
  const second = await undoneRun();
  expect(second).not.toBe(first);
  expect(session.run?.forkedFrom).toBeNull();
  commands.branch();
  await pass(500);
  expect(session.run?.forkedFrom?.runId).toBe(second);
});

test('live play stops at the first election, and only slows down at the second', async () => {
  const { session, player, commands, story, caption } = await playing(busyKafka(2_000), {
    stops: true,
  });
  player.setSpeed(4);
  await pass(4_000);
  commands.perform({ type: 'crash', node: 1 });
  await pass(500);
  // Neither the first commit nor the user's own command stops it.
  expect([player.isLive, story.awaited]).toEqual([true, null]);
  await pass(10_000);
  const { awaited } = story;
  expect([player.playing, awaited?.name]).toEqual([false, 'Broker 2 is elected']);
  expect(session.restsAt).toBe(awaited?.frame);
  expect(caption.text).toMatch(/^Broker 2 is elected leader.*Broker 1 is down/);
  expect(commands.continues).toBe(true);

  story.replay();
  await pass(PAINT_MS);
  expect(session.position).toBeLessThan(awaited?.firstFrame ?? 0);
  await pass(5_000);
  expect([session.restsAt, story.awaited?.label]).toEqual([awaited?.frame, awaited?.label]);

  const stopped = new Set<string>();
  const playFor = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      if (story.awaited !== null) {
        stopped.add(story.awaited.label);
        story.resume();
      }
      await pass(1_000);
    }
  };
  await playFor(5);
  commands.perform({ type: 'crash', node: 2 });
  await playFor(15);
  expect(session.moment?.frame.view.partition.leader).toBe(3);
  expect([...stopped].filter((label) => label.startsWith('election'))).toEqual([awaited?.label]);
  expect(session.run?.forkedFrom).toBeNull();
});

test('live play never stops in a recording', async () => {
  const { session, player, commands, story } = await playing(busyKafka(2_000), { stops: true });
  story.mayStop = false;
  player.setSpeed(5);
  commands.perform({ type: 'crash', node: 1 });
  await pass(8_000);
  expect([session.moment?.frame.view.partition.leader, player.isLive]).toEqual([2, true]);
});

test('Skip ahead runs the clock to the next step, and leaves a quiet run as it is', async () => {
  const { session, player, commands, story, shownMs } = await playing(busyKafka(2_000));
  await pass(12_000);
  const skipped = async () => {
    void story.skip();
    await pass(12_000);
    return story.awaited?.name;
  };
  player.pause();
  await pass(PAINT_MS);
  const atMs = shownMs();
  expect(await skipped()).toBeUndefined();
  expect(Math.abs(shownMs() - atMs)).toBeLessThan(100);
  player.goLive();
  await pass(1_000);
  expect([await skipped(), player.isLive]).toEqual([undefined, true]);
  commands.perform({ type: 'disconnect', node: 3, peer: 1 });
  await pass(PAINT_MS);
  expect([await skipped(), await skipped(), await skipped()]).toEqual([
    'Watermark stalls',
    'Write times out',
    'ISR shrinks',
  ]);
  expect(session.moment?.frame.view.partition.isr).toEqual([1, 2]);
  expect(story.canSkip).toBe(true);
});

test('Continue is offered only once a skip has arrived, and not after a further command', async () => {
  const { session, player, commands, story } = await playing(busyKafka(2_000));
  await pass(12_000);
  commands.perform({ type: 'crash', node: 1 });
  await pass(PAINT_MS);
  void story.skip();
  await pass(500);
  expect([player.playing, story.awaited]).toEqual([true, null]);
  await pass(12_000);
  expect(story.awaited?.name).toBe('Broker 2 is elected');
  await session.perform({ type: 'start', node: 1 });
  await session.seek(session.index - 1);
  expect(story.awaited).toBeNull();
});

test('Skip works after an undo, in a new run that is no branch', async () => {
  const { session, player, commands, story } = await playing(busyKafka(2_000));
  await pass(12_000);
  for (const node of [1, 2]) {
    commands.perform({ type: 'crash', node });
    await pass(500);
  }
  commands.undoOrRedo('undo');
  await pass(500);
  expect([session.run?.redo, player.playing, story.canSkip]).toEqual(['crash', false, true]);
  const undoneIn = session.run?.runId;
  void story.skip();
  await pass(12_000);
  expect([story.awaited?.name, session.run?.forkedFrom]).toEqual(['Broker 2 is elected', null]);
  expect(session.run?.runId).not.toBe(undoneIn);
});

test('a second Skip on the way jumps to the step, instead of starting it over', async () => {
  const { commands, story } = await playing(busyKafka(2_000));
  await pass(12_000);
  commands.perform({ type: 'crash', node: 1 });
  await pass(500);
  for (let press = 0; press < 2; press += 1) {
    void story.skip();
    await pass(5 * PAINT_MS);
  }
  expect(story.awaited?.name).toBe('Broker 2 is elected');
});

test('in a long wait without events, the caption says what is in the way', async () => {
  const { commands, caption } = await playing(modelOf('kafka').defaultConfig);
  await pass(1_000);
  commands.perform({ type: 'crash', node: 1 });
  await pass(25_000);
  expect(caption.text).toBe(
    'Broker 2 is the leader, and broker 1 is out of the ISR. Broker 1 is down.',
  );
});

test('a busy cluster does not hurry through an ISR shrink', async () => {
  const { session, commands } = await playing(busyKafka(200, '1'));
  await pass(2_000);
  commands.perform({ type: 'crash', node: 3 });
  const shares = [];
  for (let paint = 0; paint < 1_200; paint += 1) {
    await pass(PAINT_MS);
    const { moment } = session;
    if (moment?.before?.view.partition.isr.length === 2) break;
    if (moment?.frame.view.partition.isr.length === 2) shares.push(moment.progress);
  }
  // The enclosure moves for 1.3 s of the fake clock.
  expect(new Set(shares).size).toBeGreaterThan(1_000 / PAINT_MS);
});

test('a pause ends the run at the moment shown, and an action there starts the clock again', async () => {
  const { session, player, commands, shownMs } = await playing(busyKafka(1_000));
  for (const ms of [2_900, 700, 130, 1_010]) {
    await pass(ms);
    const pausedMs = shownMs();
    player.toggle();
    await pass(500);
    expect(Math.abs(shownMs() - pausedMs)).toBeLessThan(1);
    expect([player.playing, commands.continues, session.run?.commandCount]).toEqual([
      false,
      true,
      1,
    ]);
    player.toggle();
  }
  await pass(200);
  player.toggle();
  commands.perform({ type: 'pause', node: 2 });
  await pass(1_000);
  expect([player.isLive, session.run?.commandCount, session.run?.forkedFrom]).toEqual([
    true,
    3,
    null,
  ]);
});

test('scrubbing leaves live play, Go live returns to it, and an action in the past starts a branch', async () => {
  const { session, player, commands, shownMs } = await playing(busyKafka(1_000));
  const runId = session.run?.runId;
  await pass(8_000);
  const edgeMs = shownMs();
  player.seek(10);
  await pass(500);
  expect([session.index, player.isLive, commands.continues]).toEqual([10, false, false]);
  player.goLive();
  await pass(PAINT_MS);
  expect(player.isLive).toBe(true);
  expect(Math.abs(shownMs() - edgeMs)).toBeLessThan(200);
  player.seek(10);
  commands.perform({ type: 'crash', node: 1 });
  await pass(1_000);
  expect([session.run?.forkedFrom?.runId, player.isLive]).toEqual([runId, true]);
});

test('a hidden tab sends no requests, and does not make up for the time', async () => {
  const { requests, shownMs } = await playing(busyKafka(1_000));
  await pass(3_000);
  isHidden = true;
  await pass(500);
  const [sent, hiddenAtMs] = [requests.length, shownMs()];
  await pass(60_000);
  expect(requests).toHaveLength(sent);
  isHidden = false;
  await pass(2 * PAINT_MS);
  expect(shownMs() - hiddenAtMs).toBeLessThan(400);
});

test('an experiment reaches its debrief even if playback has to skip frames', async () => {
  const { session, player, commands } = await playing(busyKafka(20));
  player.setSpeed(5);
  await pass(1_000);
  commands.runExperiment('lostDisk');
  await pass(1_000);
  expect(player.playing).toBe(true);
  await pass(30_000);
  expect([player.playing, session.failure]).toEqual([false, null]);
});
