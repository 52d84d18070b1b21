import { expect, test } from 'vitest';
import { freshConfig } from './fresh-config';
import { Page } from './page.svelte';
import { realSimulator } from './testing/real-simulator';

async function freePlay() {
  const page = new Page(realSimulator().simulator, () => true);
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
