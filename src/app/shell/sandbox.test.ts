import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { waitUntil } from '#testing/wait-until';
import type { RunContext } from '../run/context';
import { realSimulator } from '../run/testing/real-simulator';
import { createAppState, type AppState } from './app-state';
import { performKeyAction } from './key-actions';
import { modelOf } from '#sim/models/index';

async function freePlay(reducedMotion = true) {
  const app = createAppState(realSimulator().simulator, () => reducedMotion);
  const { session, player } = app.run;
  app.run.commands.staysPaused = true;
  await session.create('kafka', modelOf('kafka').defaultConfig, {
    scenarioId: null,
    title: 'Mine',
  });
  return { app, session, player };
}

test('quick presses add time at the end; stopped inside the clock, a command would branch', async () => {
  const { app, session, player } = await freePlay();
  app.run.commands.perform({ type: 'produce', acks: 'all', values: ['a'] });
  app.run.commands.runClock(3);
  app.run.commands.runClock(1_000);
  await expect.poll(() => session.run?.commandCount === 3 && player.playing).toBe(true);
  player.stop();
  expect(session.run?.title).toBe('Mine');
  expect(app.run.commands.continues).toBe(false);
  await session.seek(session.lastFrame);
  expect(app.run.commands.continues).toBe(true);
});

test('commands and undo happen in the order of their presses, in one run', async () => {
  const { app, session } = await freePlay();
  app.run.commands.perform({ type: 'produce', acks: 'all', values: ['a'] });
  app.run.commands.runClock(1_000);
  app.run.commands.perform({ type: 'crash', node: 1 });
  app.run.commands.runClock(5);
  app.run.commands.undoOrRedo('undo');
  await expect.poll(() => session.run?.redo).toBe('advance clock');
  expect(session.run?.title).toBe('Mine');
  expect(session.run?.commands.map(({ label }) => label)).toEqual([
    'produce',
    'advanceClock',
    'crash',
  ]);
});

/** Free play, paused in the debrief of a crash. The crashed broker is restarted later in the run. */
async function inDebrief() {
  const { app, session, player } = await freePlay();
  const { commands, debriefing } = app.run;
  await session.perform({ type: 'configureProducer', client: 'producer', intervalMs: 2_000 });
  commands.runExperiment('worstMomentCrash');
  await expect.poll(() => player.playing).toBe(true);
  player.stop();
  await session.seek(session.lastFrame);
  debriefing.follow();
  await expect.poll(() => session.index).toBe(debriefing.shown?.debrief.frame);
  expect(session.index).toBeLessThan(session.lastFrame);
  return app.run;
}

describe.each<[string, (run: RunContext) => void]>([
  ['in a debrief', () => undefined],
  [
    'just after Keep playing',
    ({ debriefing }) => {
      debriefing.keepPlaying();
      debriefing.follow();
    },
  ],
])('%s', (_, before) => {
  test('a setting comes after the repair of the faults', async () => {
    const run = await inDebrief();
    const { commands, session, player } = run;
    before(run);
    commands.perform({ type: 'configureProducer', client: 'producer', config: { acks: '1' } });
    await expect.poll(() => session.run?.commands.at(-1)?.label).toBe('configureProducer');
    player.stop();
    expect([session.run?.title, session.moment?.frame.view.partition.isr.length]).toEqual([
      'Mine',
      3,
    ]);
  });

  test('the next experiment comes after the repair of the faults', async () => {
    const run = await inDebrief();
    before(run);
    expect(await runAfterSlowFollower(run)).toBe('Mine');
  });
});

/** The title of the run that the experiment ends up in. */
async function runAfterSlowFollower({ commands, session, player }: RunContext) {
  commands.runExperiment('slowFollower');
  await waitUntil(() => session.run?.commands.some(({ label }) => label === 'setLink'));
  await waitUntil(() => player.playing);
  player.stop();
  return session.run?.title;
}

test('an experiment that is chosen while another plays comes after it', async () => {
  const run = await inDebrief();
  const { debriefing, session } = run;
  await session.seek(session.index - 1);
  debriefing.close();
  expect(await runAfterSlowFollower(run)).toBe('Mine');
});

test('an experiment branches from an earlier one that has been played to its end', async () => {
  const run = await inDebrief();
  const { debriefing, session } = run;
  const { index } = session;
  debriefing.close();
  await session.seek(session.lastFrame);
  debriefing.follow();
  await session.seek(index);
  expect(await runAfterSlowFollower(run)).toBe('Branch 1 of Mine');
});

test('a press that still waits does not follow into another run', async () => {
  const { app, session } = await freePlay();
  app.run.commands.perform({ type: 'produce', acks: 'all', values: ['a'] });
  app.run.commands.runClock(1_000);
  await session.create('kafka', modelOf('kafka').defaultConfig, {
    scenarioId: null,
    title: 'Other',
  });
  app.run.commands.perform({ type: 'crash', node: 1 });
  await expect.poll(() => session.run?.undo).toBe('crash');
  expect(session.run).toMatchObject({ title: 'Other', commandCount: 1 });
  app.run.player.stop();
});

/** Free play at the beginning of the replay of a second in which `writes` writes are committed. */
async function replaying(writes = 1, reducedMotion = true) {
  const { app, session, player } = await freePlay(reducedMotion);
  vi.useFakeTimers({ shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  for (let count = 0; count < writes; count += 1) {
    await session.perform({ type: 'produce', acks: 'all', values: ['a'] });
  }
  app.run.commands.runClock(1_000);
  await waitUntil(() => player.playing);
  expect(session.index).toBeLessThan(session.lastFrame - 5);
  return { app, session, player };
}

test.each<[string, (app: AppState) => void, boolean]>([
  ['nothing', () => undefined, true],
  [
    'a form',
    (app) => {
      app.run.commands.choose('crash');
    },
    true,
  ],
  [
    'the key for commands',
    (app) => {
      performKeyAction(app, { do: 'command' });
    },
    true,
  ],
  [
    'selecting a broker',
    (app) => {
      app.run.selector.select({ kind: 'broker', broker: 1 });
    },
    true,
  ],
  [
    'a moment that is over',
    (app) => {
      app.run.commands.runUntil({ kind: 'time', atMs: 100_500 });
    },
    true,
  ],
  [
    'selecting a message',
    (app) => {
      app.run.selector.select({ kind: 'message', message: 1 });
    },
    false,
  ],
  [
    'a pause',
    (app) => {
      app.run.player.toggle();
    },
    false,
  ],
  [
    'a step',
    (app) => {
      app.run.player.step(1);
    },
    false,
  ],
])('where a command lands after %s during a replay', async (_, before, continues) => {
  const { app, session } = await replaying();
  const crash = { type: 'crash', node: 1 } as const;
  before(app);
  await vi.advanceTimersByTimeAsync(0);
  // The write of the replay is committed only at its end.
  const { summary } = await app.run.commands.preview({ type: 'advanceClock', ms: 100 });
  expect(summary).toBe(
    continues
      ? 'The leader and the ISR do not change in the next 100 ms.'
      : 'A waiting write is acknowledged.',
  );
  app.run.commands.perform(crash);
  await waitUntil(() => session.run?.undo === 'crash');
  expect(session.run).toMatchObject({
    title: continues ? 'Mine' : 'Branch 1 of Mine',
    commandCount: 3,
  });
});

test.each([1, 40])('the replay of %i writes is over within 5 s', async (writes) => {
  const { session, player } = await replaying(writes);
  await vi.advanceTimersByTimeAsync(5_000);
  expect([session.index, player.replaying]).toEqual([session.lastFrame, false]);
});

test('with motion it takes 5 s too, and what the display adds to each move', async () => {
  vi.stubGlobal('requestAnimationFrame', (paint: (now: number) => void) =>
    setTimeout(() => {
      paint(performance.now());
    }, 16),
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  const { session, player } = await replaying(40, false);
  await vi.advanceTimersByTimeAsync(5_000 + 40 * 16);
  expect([session.index, player.replaying]).toEqual([session.lastFrame, false]);
});

test('without motion a long replay shows few frames', async () => {
  const { session } = await replaying(40);
  const seek = vi.spyOn(session, 'seek');
  await vi.advanceTimersByTimeAsync(5_000);
  expect(seek.mock.calls.length).toBeLessThanOrEqual(6);
});

test('the list of commands opens before a running command is over', async () => {
  const { app } = await replaying();
  app.run.commands.runClock(1_000);
  performKeyAction(app, { do: 'command' });
  expect(app.ui.dialogs.current?.kind).toBe('command');
});

test('a command is given up when another run is opened on its way to the end', async () => {
  const { app, session } = await replaying();
  const perform = vi.spyOn(session, 'perform');
  vi.spyOn(session, 'seek').mockImplementationOnce(async () => {
    await session.create('kafka', modelOf('kafka').defaultConfig, {
      scenarioId: null,
      title: 'Other',
    });
  });
  app.run.commands.perform({ type: 'crash', node: 1 });
  await waitUntil(() => session.run?.title === 'Other' && !session.isBusy);
  await vi.advanceTimersByTimeAsync(100);
  expect(perform).not.toHaveBeenCalled();
});

test('a selected message that is gone is let go with the next command', async () => {
  const { app, session, player } = await freePlay();
  await session.perform({ type: 'produce', acks: 'all', values: ['a'] });
  const message = session.moment?.frame.view.messages.at(-1)?.id ?? -1;
  app.run.selector.select({ kind: 'message', message });
  app.run.commands.perform({ type: 'dropMessage', message });
  await expect.poll(() => session.run?.commandCount).toBe(2);
  expect(session.selection.kind).toBe('message');
  app.run.commands.runClock(1);
  await expect.poll(() => session.run?.commandCount).toBe(3);
  expect(session.selection.kind).toBe('frame');
  player.stop();
});
