import { expect, onTestFinished, test, vi } from 'vitest';
import { performKeyAction } from '../shell/key-actions';
import { freshConfig } from '../features/configuration/fresh-config';
import { Page } from '../shell/page.svelte';
import { realSimulator } from './testing/real-simulator';

async function freePlay(reducedMotion = true) {
  const page = new Page(realSimulator().simulator, () => reducedMotion);
  const { session, player } = page;
  await session.create('kafka', freshConfig('kafka'), { scenarioId: null, title: 'Mine' });
  return { page, session, player };
}

test('quick presses add time at the end; stopped inside the clock, a command would branch', async () => {
  const { page, session, player } = await freePlay();
  page.commands.perform({ type: 'produce', acks: 'all', values: ['a'] });
  page.commands.runClock(3);
  page.commands.runClock(1_000);
  await expect
    .poll(() => session.run?.steps === 3 && player.playing, { timeout: 4_000 })
    .toBe(true);
  player.stop();
  expect(session.run?.title).toBe('Mine');
  expect(page.commands.continues).toBe(false);
  await session.seek(session.lastFrame);
  expect(page.commands.continues).toBe(true);
});

test('commands and undo happen in the order of their presses, in one run', async () => {
  const { page, session } = await freePlay();
  page.commands.perform({ type: 'produce', acks: 'all', values: ['a'] });
  page.commands.runClock(1_000);
  page.commands.perform({ type: 'crash', node: 1 });
  page.commands.runClock(5);
  page.commands.moveBack('undo');
  await expect.poll(() => session.run?.redo, { timeout: 4_000 }).toBe('advance clock');
  expect(session.run?.title).toBe('Mine');
  expect(session.run?.beats.map(({ label }) => label)).toEqual([
    'opening',
    'produce',
    'advanceClock',
    'crash',
  ]);
});

test('a press that still waits does not follow into another run', async () => {
  const { page, session } = await freePlay();
  page.commands.perform({ type: 'produce', acks: 'all', values: ['a'] });
  page.commands.runClock(1_000);
  await session.create('kafka', freshConfig('kafka'), { scenarioId: null, title: 'Other' });
  page.commands.perform({ type: 'crash', node: 1 });
  await expect.poll(() => session.run?.undo, { timeout: 4_000 }).toBe('crash');
  expect(session.run).toMatchObject({ title: 'Other', steps: 1 });
  page.player.stop();
});

/** Free play at the beginning of the replay of a second in which `writes` writes are committed. */
async function replaying(writes = 1, reducedMotion = true) {
  const { page, session, player } = await freePlay(reducedMotion);
  vi.useFakeTimers({ shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  for (let count = 0; count < writes; count += 1) {
    await session.perform({ type: 'produce', acks: 'all', values: ['a'] });
  }
  page.commands.runClock(1_000);
  await vi.waitUntil(() => player.playing, { timeout: 4_000 });
  expect(session.index).toBeLessThan(session.lastFrame - 5);
  return { page, session, player };
}

test.each<[string, (page: Page) => void, boolean]>([
  ['nothing', () => undefined, true],
  [
    'a form',
    (page) => {
      page.commands.choose('crash');
    },
    true,
  ],
  [
    'the key for commands',
    (page) => {
      performKeyAction(page, { do: 'command' });
    },
    true,
  ],
  [
    'selecting a broker',
    (page) => {
      page.select({ kind: 'broker', broker: 1 });
    },
    true,
  ],
  [
    'a moment that is over',
    (page) => {
      page.commands.runUntil({ kind: 'time', atMs: 100_500 });
    },
    true,
  ],
  [
    'selecting a message',
    (page) => {
      page.select({ kind: 'message', message: 1 });
    },
    false,
  ],
  [
    'a pause',
    (page) => {
      page.player.toggle();
    },
    false,
  ],
  [
    'a step',
    (page) => {
      page.player.step(-1);
    },
    false,
  ],
])('where a command lands after %s during a replay', async (_, before, continues) => {
  const { page, session } = await replaying();
  const crash = { type: 'crash', node: 1 } as const;
  before(page);
  await vi.advanceTimersByTimeAsync(0);
  const { changes } = await page.commands.preview(crash);
  expect(changes.join().includes('waiting requests')).toBe(!continues);
  page.commands.perform(crash);
  await vi.waitUntil(() => session.run?.undo === 'crash', { timeout: 4_000 });
  expect(session.run).toMatchObject({ title: continues ? 'Mine' : 'Branch 1 of Mine', steps: 3 });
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
  const { page } = await replaying();
  page.commands.runClock(1_000);
  performKeyAction(page, { do: 'command' });
  expect(page.controls.overlay.kind).toBe('command');
});

test('a command is given up when another run is opened on its way to the end', async () => {
  const { page, session } = await replaying();
  const perform = vi.spyOn(session, 'perform');
  vi.spyOn(session, 'seek').mockImplementationOnce(async () => {
    await session.create('kafka', freshConfig('kafka'), { scenarioId: null, title: 'Other' });
  });
  page.commands.perform({ type: 'crash', node: 1 });
  await vi.waitUntil(() => session.run?.title === 'Other' && session.pending === 0);
  await vi.advanceTimersByTimeAsync(100);
  expect(perform).not.toHaveBeenCalled();
});

test('a selected message that is gone is let go with the next command', async () => {
  const { page, session, player } = await freePlay();
  await session.perform({ type: 'produce', acks: 'all', values: ['a'] });
  const message = session.moment?.frame.view.messages.at(-1)?.id ?? -1;
  page.select({ kind: 'message', message });
  page.commands.perform({ type: 'dropMessage', message });
  await expect.poll(() => session.run?.steps).toBe(2);
  expect(session.selection.kind).toBe('message');
  page.commands.runClock(1);
  await expect.poll(() => session.run?.steps, { timeout: 4_000 }).toBe(3);
  expect(session.selection.kind).toBe('frame');
  player.stop();
});
