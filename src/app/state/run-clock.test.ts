import { expect, test } from 'vitest';
import { freshConfig } from './fresh-config';
import { Page } from './page.svelte';
import { realSimulator } from './testing/real-simulator';

test('quick presses add time at the end; stopped inside the clock, a command would branch', async () => {
  const page = new Page(realSimulator().simulator, () => true);
  const { session, player } = page;
  await session.create('kafka', freshConfig('kafka'), { scenarioId: null, title: 'Mine' });
  page.perform({ type: 'produce', acks: 'all', values: ['a'] });
  page.runClock(3);
  page.runClock(1_000);
  await expect
    .poll(() => session.run?.steps === 3 && player.playing, { timeout: 4_000 })
    .toBe(true);
  player.stop();
  expect(session.run?.title).toBe('Mine');
  expect(page.continues).toBe(false);
  await session.seek(session.lastFrame);
  expect(page.continues).toBe(true);
});
